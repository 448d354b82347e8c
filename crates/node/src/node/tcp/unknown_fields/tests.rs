//! Tests of the search for unknown fields, with each of serde's representations.

use super::*;
use serde::Deserialize;
use serde_json::Value;
use std::net::Ipv6Addr;

/// Asserts the unknown field of each command, where `""` means none. The commands are written with `'` for `"`.
#[track_caller]
fn assert_unknown<C: Serialize + DeserializeOwned>(cases: &[(&str, &str)]) {
    for (json, expected) in cases {
        let json = json.replace('\'', "\"");
        let command: C = serde_json::from_str(&json).unwrap();
        assert_eq!(find(json.as_bytes(), &command).unwrap_or_default(), *expected, "{json}");
    }
}

#[derive(Serialize, Deserialize, PartialEq, Eq, Hash)]
struct Amount {
    #[serde(alias = "amount")]
    cents: u128,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
}

#[test]
fn plain_enum_with_nested_values() {
    #[derive(Serialize, Deserialize)]
    enum Command {
        #[serde(alias = "Pay")]
        Deposit(Amount),
        Batch(Vec<Vec<Option<Amount>>>),
        Reset,
    }
    assert_unknown::<Command>(&[
        ("'Reset'", ""),
        ("{'Reset':null}", ""),
        (" { 'Deposit' : { 'notes': [], 'amount' : 5 } } ", ""),
        ("{'Pay':{'cents':5}}", ""),
        ("{'Deposit':{'c\\u0065nts':5}}", ""),
        ("{'Deposit':{'cents':5,'fee':null}}", ""),
        ("{'Deposit':{'cents':5,'fee':0}}", "Deposit.fee"),
        (" {'Deposit': {'f\\u00e9e' : {'a':1} , 'amount':5, 'z':1}}", "Deposit.fée"),
        ("{'Deposit':{'cents':99999999999999999999999,'fee':1}}", "Deposit.fee"),
        ("{'Batch':[[],[null,{'cents':1},{'cents':2,'fee':1}]]}", "Batch.fee"),
    ]);
}

#[test]
fn internally_and_adjacently_tagged_enums() {
    #[derive(Serialize, Deserialize)]
    #[serde(tag = "type")]
    enum Internal {
        Deposit {
            #[serde(alias = "amount")]
            cents: u64,
            #[serde(default, skip_serializing_if = "std::ops::Not::not")]
            urgent: bool,
        },
        Reset,
    }
    assert_unknown::<Internal>(&[
        ("{'urgent':false,'amount':5,'type':'Deposit'}", ""),
        ("{'type':'Deposit','cents':5,'fee':1}", "fee"),
        ("{'type':'Reset','cents':5}", "cents"),
    ]);

    #[derive(Serialize, Deserialize)]
    #[serde(tag = "t", content = "c")]
    enum Adjacent {
        Deposit(Amount),
    }
    assert_unknown::<Adjacent>(&[
        ("{'t':'Deposit','c':{'amount':5}}", ""),
        ("{'t':'Deposit','c':{'cents':5,'fee':1}}", "c.fee"),
        ("{'t':'Deposit','c':{'cents':5},'fee':1}", "fee"),
    ]);
}

#[derive(Serialize, Deserialize)]
struct Owner {
    #[serde(alias = "user")]
    name: String,
}

#[test]
fn untagged_enum() {
    #[derive(Serialize, Deserialize)]
    #[serde(untagged)]
    enum Command {
        Owned {
            id: u8,
            #[serde(alias = "user")]
            name: String,
        },
        Plain {
            id: u8,
        },
    }
    assert_unknown::<Command>(&[("{'id':1,'user':'a'}", ""), ("{ 'id':1}", ""), ("{'id':1,'fee':1}", "fee")]);
}

#[test]
fn flattened_structs_and_maps() {
    #[derive(Serialize, Deserialize)]
    struct Flat<T> {
        id: u8,
        #[serde(flatten)]
        rest: T,
    }
    let cases = [("{'user':'a','id':1}", ""), ("{'id':1,'name':'a','fee':1}", "fee")];
    assert_unknown::<Flat<Owner>>(&cases);
    assert_unknown::<Flat<Option<Owner>>>(&cases);
    assert_unknown::<Flat<BTreeMap<String, Value>>>(&[("{'fee':{'b':1,'a':2},'id':1}", "")]);
}

#[test]
fn map_keys_and_free_values_are_no_fields() {
    assert_unknown::<BTreeMap<String, Amount>>(&[
        ("{'b':{'amount':1},'a':{'cents':2}}", ""),
        ("{'b':{'cents':1,'fee':1}}", "b.fee"),
    ]);
    // These keys are written as `::1`.
    assert_unknown::<BTreeMap<Ipv6Addr, bool>>(&[("{'0::1':true}", "")]);
    assert_unknown::<BTreeMap<Ipv6Addr, String>>(&[("{'0::1':'raftglass probe'}", "")]);
    assert_unknown::<BTreeMap<Ipv6Addr, Value>>(&[("{'0::1':{'a':1}}", "")]);
    assert_unknown::<Value>(&[("{'b':1, 'a':{'c':1},'a':{'d':1e2}}", "")]);
    assert_unknown::<Box<RawValue>>(&[(&format!(" {}{}", "[".repeat(5000), "]".repeat(5000)), "")]);
}

#[test]
fn fields_that_are_only_read_or_only_written() {
    #[derive(Serialize, Deserialize)]
    #[serde(tag = "type")]
    struct Command {
        #[serde(default, skip_serializing, rename = "retired")]
        _retired: serde::de::IgnoredAny,
        #[serde(skip_deserializing)]
        comment: String,
        #[serde(default, rename(serialize = "out", deserialize = "in"))]
        renamed: u8,
    }
    assert_unknown::<Command>(&[
        ("{'type':'Command','retired':1,'comment':'a','in':1}", ""),
        ("{'fee':1}", "fee"),
    ]);
}

#[test]
#[expect(clippy::disallowed_types, reason = "a service may use it")]
fn order_of_a_hash_set_does_not_matter() {
    let amounts: Vec<String> = (0..20).map(|cents| format!("{{'cents':{cents}}}")).collect();
    let list = |last| format!("[{},{last}]", amounts.join(","));
    let [known, unknown] = ["{'amount':20}", "{'cents':20,'fee':1}"].map(list);
    assert_unknown::<std::collections::HashSet<Amount>>(&[(&known, ""), (&unknown, "fee")]);
}

/// The documentation of `Json` lists these cases.
#[test]
fn undetected_fields() {
    #[derive(Serialize, Deserialize)]
    #[serde(tag = "type")]
    enum Step {
        Deposit,
        Withdraw {
            fee: u8,
        },
        Transfer {
            #[serde(alias = "recipient")]
            to: Owner,
        },
    }
    assert_unknown::<Vec<Step>>(&[
        ("[{'type':'Deposit','fee':1}]", "fee"),
        ("[{'type':'Deposit','fee':1},{'type':'Withdraw','fee':1}]", ""),
        ("[{'type':'Transfer','to':{'name':'a','fee':1}}]", "to.fee"),
        ("[{'type':'Transfer','recipient':{'name':'a','fee':1}}]", ""),
    ]);
}
