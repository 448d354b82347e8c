//! Tests of the page in a browser, through its data attributes and accessible names.

use crate::mounted_page::{Page, press};
use crate::web_wait;
use wasm_bindgen::JsCast as _;
use wasm_bindgen_test::wasm_bindgen_test;
use web_sys::{Element, HtmlElement};

#[wasm_bindgen_test]
async fn five_servers_elect_a_leader_and_commit_what_is_proposed() {
    let page = Page::open().await;
    page.commit_commands(3).await;
    for server in page.all("[data-server]") {
        let role = server.get_attribute("data-role").unwrap();
        assert!(["follower", "leader"].contains(&role.as_str()), "{role}");
        let name = server.get_attribute("aria-label").unwrap();
        for part in [server.get_attribute("data-server").unwrap(), role] {
            assert!(name.contains(&part), "{name} does not say {part}");
        }
        assert!(server.get_attribute("data-term").unwrap().parse::<u64>().unwrap() >= 1);
    }
    assert!(page.numbers("data-last-index").iter().all(|index| *index >= 3));
    page.propose("set x 9");
    page.wait_until("the values", |page| {
        page.all(".stored").iter().filter(|value| value.text_content().unwrap() == "x = 9").count() == 5
    })
    .await;
}

#[wasm_bindgen_test]
async fn every_control_has_a_name() {
    let page = Page::open().await;
    // Close the introduction, during which nothing can be inspected.
    press("Escape");
    page.rendered().await;
    press("1");
    page.wait_until("the inspector", |page| !page.all(".inspector button").is_empty()).await;
    for control in page.all("button, input, select, [role=button]") {
        let labelled =
            !control.id().is_empty() && !page.all(&format!("label[for='{}']", control.id())).is_empty();
        let has_aria_label = control.get_attribute("aria-label").filter(|name| !name.is_empty()).is_some();
        let has_text = !control.text_content().unwrap_or_default().trim().is_empty();
        assert!(labelled || has_aria_label || has_text, "{} has no name", control.outer_html());
    }
}

#[wasm_bindgen_test]
async fn message_elements_are_labelled_and_removed() {
    let page = Page::open().await;
    page.set_max_speed();
    page.wait_for_leader().await;
    for _ in 0..20 {
        page.wait_until("a message", |page| !page.all("[data-message]").is_empty()).await;
        let messages = page.all("[data-message]");
        assert!(messages.len() < 100, "{} messages at once", messages.len());
        for message in messages {
            assert_ne!(message.get_attribute("data-from"), message.get_attribute("data-to"));
            let button = message.query_selector("[role=button]").unwrap().unwrap();
            let name = button.get_attribute("aria-label").unwrap();
            assert!(name.contains(&message.get_attribute("data-message").unwrap()[..11]), "{name}");
        }
        web_wait::frames(1).await;
    }
}

#[wasm_bindgen_test]
async fn a_long_log_has_no_more_elements_than_a_short_one() {
    // Exclude messages that may still be in flight, and the timeline, which has a mark for each action.
    const ELEMENTS: &str = "*:not(.flights *, .strip *)";
    let page = Page::open().await;
    page.commit_commands(30).await;
    page.wait_until("what is fetched later", |page| !page.all(".strip *").is_empty()).await;
    // The rows are rendered one by one, after their width has been measured. The font decides which entries fit.
    page.rendered().await;
    page.wait_until("all rows", |page| page.all(".log-row:has(.entry + .entry)").len() == 5).await;
    let (few, all_of_few) = (page.all(".entry").len(), page.all(ELEMENTS).len());
    page.commit_commands(400).await;
    page.rendered().await;
    let (many, all_of_many) = (page.all(".entry").len(), page.all(ELEMENTS).len());
    assert!(many <= few + 10, "{few} entries were drawn, and then {many}");
    assert!(all_of_many < all_of_few + 200, "{all_of_few} elements, and then {all_of_many}");
}

#[wasm_bindgen_test]
async fn the_logs_follow_the_newest_entry_until_scrolled_back() {
    let page = Page::open().await;
    page.commit_commands(200).await;
    // The lazily loaded tools resize the logs, which ignore scrolling in the frame of a resize.
    page.wait_until("the timeline", |page| !page.all(".strip *").is_empty()).await;
    page.rendered().await;
    let last = |page: &Page| -> u64 {
        // The last text element is a ruler that consists of zeros.
        let index = |text: &Element| text.text_content()?.parse().ok();
        page.all(".log-indexes text").iter().filter_map(index).max().unwrap()
    };
    page.wait_until("the newest entry in sight", |page| last(page) > 200).await;
    page.wait_until("the scroll bar at its end", |page| {
        let logs = page.one(".log-scroller");
        logs.scroll_left() > 1000 && logs.scroll_left() + logs.client_width() >= logs.scroll_width() - 1
    })
    .await;
    page.one(".log-scroller").set_scroll_left(0);
    page.wait_until("the oldest entry in sight", |page| last(page) < 50).await;
    page.commit_commands(10).await;
    page.rendered().await;
    assert!(last(&page) < 50, "new entries have scrolled the logs");
    page.one(".follow").unchecked_into::<HtmlElement>().click();
    page.wait_until("the newest entry in sight again", |page| last(page) > 200).await;
    assert!(page.all(".follow").is_empty());
}
