// A Raft server for `raftglass lab`. Figure 2 of the paper says what to write.
//
//     javac MyRaft.java && raftglass lab elections -- java -XX:TieredStopAtLevel=1 -cp . MyRaft
//
// Each handler reads an event and fills in the answer:
//
//     event.get("args").get("term").asInt()    also asDouble(), asBoolean(), asString(), asList() and isNull()
//     answer.put("timer", 150)                 calls timer() in 150 ms; replaces the running timer
//     answer.put("save", Json.of("term", 1))   writes values to the disk
//     answer.put("index", 1)                   tells the client where its command is in the log
//     answer.put("reply", Json.of("term", 1, "voteGranted", true))
//     answer.add("send", Json.of("to", 2, "rpc", "RequestVote", "args", Json.of("term", 1)))
//     answer.add("apply", Json.of("index", 1, "command", "x"))
//
// main() adds "term" and "leader" to every answer.
//
// docs/reference/lab-protocol.md of Raftglass has all events and answers. Print to System.err, not to System.out.

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.*;
import java.util.*;

public class MyRaft {
    int id; // this server's number: 1, 2, 3, ...
    List<Integer> peers = new ArrayList<>(); // the other servers
    int currentTerm; // reported with every answer
    boolean isLeader; // reported with every answer

    /** Called first, also after a crash. event.get("disk").get("term") is a saved value, or isNull(). */
    void start(Json event, Json answer) {
        id = event.get("id").asInt();
        for (Json peer : event.get("peers").asList()) peers.add(peer.asInt());
        // Each event has a new random number from 0 to 1.
        answer.put("timer", 250 + 250 * event.get("random").asDouble());
    }

    /** Called when it is time for an election, or for a leader's next heartbeat. */
    void timer(Json event, Json answer) {}

    /** The server "from" has sent "rpc" with "args". */
    void request(Json event, Json answer) {
        answer.put("reply", Json.of());
    }

    /** The server "from" has replied "reply" to this server's "rpc" with "args". */
    void reply(Json event, Json answer) {}

    /** Called on a leader to append "command" to its log. Put its "index" into the answer. */
    void command(Json event, Json answer) {}

    public static void main(String[] arguments) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        MyRaft server = new MyRaft();
        for (String line; (line = input.readLine()) != null; ) {
            Json event = Json.parse(line);
            Json answer = Json.of();
            switch (event.get("event").asString()) {
                case "start": server.start(event, answer); break;
                case "timer": server.timer(event, answer); break;
                case "request": server.request(event, answer); break;
                case "reply": server.reply(event, answer); break;
                case "command": server.command(event, answer); break;
            }
            answer.put("term", server.currentTerm);
            answer.put("leader", server.isLeader);
            System.out.println(answer);
        }
    }
}

/** A small JSON reader and writer. Nothing below this line needs to change. */
@SuppressWarnings("unchecked")
final class Json {
    /** null, or a Boolean, Number, String, List of Json, or Map from String to Json. */
    private final Object value;

    private Json(Object value) {
        this.value = value;
    }

    /** Builds an object from names and values. A value is null, a number, boolean, String, Json, or a List of those. */
    static Json of(Object... namesAndValues) {
        Json object = new Json(new LinkedHashMap<String, Json>());
        for (int i = 0; i < namesAndValues.length; i += 2) object.put((String) namesAndValues[i], namesAndValues[i + 1]);
        return object;
    }

    private static Json from(Object value) {
        if (value instanceof Json) return (Json) value;
        if (value instanceof List) {
            List<Json> items = new ArrayList<>();
            for (Object item : (List<?>) value) items.add(from(item));
            return new Json(items);
        }
        if (value == null || value instanceof Boolean || value instanceof Number || value instanceof String) return new Json(value);
        throw new IllegalArgumentException(value.getClass().getName() + " is not JSON: convert it with Json.of(name, value, ...)");
    }

    boolean isNull() { return value == null; }
    int asInt() { return as(Number.class).intValue(); }
    double asDouble() { return as(Number.class).doubleValue(); }
    boolean asBoolean() { return as(Boolean.class); }
    String asString() { return as(String.class); }
    List<Json> asList() { return as(List.class); }
    private Map<String, Json> asMap() { return as(Map.class); }

    private <T> T as(Class<T> type) {
        if (!type.isInstance(value)) throw new IllegalStateException(this + " is not a " + type.getSimpleName());
        return type.cast(value);
    }

    /** Returns a field of an object. A missing field isNull(). */
    Json get(String name) { return asMap().getOrDefault(name, new Json(null)); }

    /** Sets a field of an object. */
    void put(String name, Object value) { asMap().put(name, from(value)); }

    /** Appends to the list in a field, which is created if it is missing. */
    void add(String name, Object value) {
        if (get(name).isNull()) put(name, List.of());
        get(name).asList().add(from(value));
    }

    @Override
    public String toString() {
        return write(new StringBuilder()).toString();
    }

    private StringBuilder write(StringBuilder out) {
        String comma = "";
        if (value instanceof Map) {
            out.append('{');
            for (Map.Entry<String, Json> field : asMap().entrySet()) {
                new Json(field.getKey()).write(out.append(comma));
                field.getValue().write(out.append(':'));
                comma = ",";
            }
            return out.append('}');
        }
        if (value instanceof List) {
            out.append('[');
            for (Json item : asList()) {
                item.write(out.append(comma));
                comma = ",";
            }
            return out.append(']');
        }
        if (!(value instanceof String)) return out.append(value);
        out.append('"');
        for (char letter : asString().toCharArray()) {
            if (letter < ' ' || letter > '~') out.append(String.format("\\u%04x", (int) letter));
            else out.append(letter == '"' || letter == '\\' ? "\\" : "").append(letter);
        }
        return out.append('"');
    }

    /** Parses valid JSON, such as a line from the lab. */
    static Json parse(String text) {
        return new Parser(text).value();
    }

    private static final class Parser {
        private final String text;
        private int position;

        Parser(String text) {
            this.text = text;
        }

        /** Skips white space and separators, and then the token if it is next. */
        boolean accept(String token) {
            while (" \t,:".indexOf(text.charAt(position)) >= 0) position++;
            if (!text.startsWith(token, position)) return false;
            position += token.length();
            return true;
        }

        Json value() {
            if (accept("{")) {
                Json object = of();
                while (!accept("}")) object.put(value().asString(), value());
                return object;
            }
            if (accept("[")) {
                List<Json> items = new ArrayList<>();
                while (!accept("]")) items.add(value());
                return new Json(items);
            }
            if (accept("\"")) return new Json(string());
            if (accept("null")) return new Json(null);
            if (accept("true")) return new Json(true);
            if (accept("false")) return new Json(false);
            int start = position;
            while (position < text.length() && "+-.0123456789eE".indexOf(text.charAt(position)) >= 0) position++;
            double number = Double.parseDouble(text.substring(start, position));
            return number == (long) number ? new Json((long) number) : new Json(number);
        }

        String string() {
            StringBuilder out = new StringBuilder();
            for (char letter; (letter = text.charAt(position++)) != '"'; ) {
                if (letter != '\\') out.append(letter);
                else if ((letter = text.charAt(position++)) != 'u') out.append("\"\\/\b\f\n\r\t".charAt("\"\\/bfnrt".indexOf(letter)));
                else out.append((char) Integer.parseInt(text.substring(position, position += 4), 16));
            }
            return out.toString();
        }
    }
}
