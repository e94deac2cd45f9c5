package io.jarnetes.etcd.extras.v2ctl;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.ctl.command.ExitException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One command for keys: its request and its output. */
final class KeyCommand implements Command {
    private final String name;
    private final Map<String, Flag<?>> flags = new LinkedHashMap<>();

    KeyCommand(String name) {
        this.name = name;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public void declare(Flags all) {
        switch (name) {
            case "set", "mk", "mkdir", "setdir", "update", "updatedir" -> {
                number(all, "ttl");
                if (name.equals("set")) {
                    flags.put("swap-with-value", all.string("swap-with-value", "", ""));
                    number(all, "swap-with-index");
                }
            }
            case "rm" -> {
                on(all, "dir", null);
                on(all, "recursive", 'r');
                flags.put("with-value", all.string("with-value", "", ""));
                number(all, "with-index");
            }
            case "get" -> {
                on(all, "sort", null);
                on(all, "quorum", 'q');
            }
            case "ls" -> {
                on(all, "sort", null);
                on(all, "recursive", 'r');
                on(all, "quorum", 'q');
                on(all, "p", 'p');
            }
            case "watch" -> {
                on(all, "forever", 'f');
                on(all, "recursive", 'r');
                number(all, "after-index");
            }
            default -> {
                // rmdir has no such flags.
            }
        }
    }

    private void number(Flags all, String flag) {
        flags.put(flag, all.longInteger(flag, 0, ""));
    }

    private void on(Flags all, String flag, @Nullable Character letter) {
        Flag<Boolean> made = all.bool(flag, false, "");
        flags.put(flag, made);
        if (letter != null) {
            all.shorthand(letter, made);
        }
    }

    private boolean on(String flag) {
        Flag<?> known = flags.get(flag);
        return known != null && Boolean.TRUE.equals(known.get());
    }

    private String value(String flag) {
        Flag<?> known = flags.get(flag);
        return known == null ? "" : String.valueOf(known.get());
    }

    @Override
    public int run(V2Commands tool, List<String> words) {
        if (name.equals("ls")) {
            list(tool, words.isEmpty() ? "/" : words.getFirst());
            return 0;
        }
        if (words.isEmpty()) {
            throw new ExitException(ExitException.BAD_ARGS, "Error:  key required");
        }
        String key = words.getFirst();
        switch (name) {
            case "get" -> get(tool, key);
            case "rm" -> remove(tool, key);
            case "rmdir" ->
                    print(tool, send(tool, "DELETE", key, Map.of("dir", "true"), Map.of()), true);
            case "watch" -> watch(tool, key);
            default -> write(tool, words);
        }
        return 0;
    }

    private static Answer send(
            V2Commands tool,
            String method,
            String key,
            Map<String, String> query,
            Map<String, String> form) {
        return tool.client(false).send(method, key, query, form);
    }

    /** Prints a response. In the simple format, directories print nothing. */
    private static void print(V2Commands tool, Answer answer, boolean directory) {
        if (!directory || !tool.format().equals("simple")) {
            answer.print(tool.out(), tool.format());
        }
    }

    private void write(V2Commands tool, List<String> words) {
        boolean directory = name.endsWith("dir");
        Map<String, String> form = new LinkedHashMap<>();
        if (directory) {
            form.put("dir", "true");
        } else {
            String value = words.size() > 1 ? words.get(1) : tool.input();
            if (value.isEmpty()) {
                throw new ExitException(ExitException.BAD_ARGS, "Error:  value required");
            }
            form.put("value", value);
        }
        if (!value("ttl").equals("0")) {
            form.put("ttl", value("ttl"));
        }
        Map<String, String> query = new LinkedHashMap<>();
        if (!value("swap-with-value").isEmpty()) {
            query.put("prevValue", value("swap-with-value"));
        }
        if (!List.of("", "0").contains(value("swap-with-index"))) {
            query.put("prevIndex", value("swap-with-index"));
        }
        if (name.startsWith("mk") || name.startsWith("update")) {
            query.put("prevExist", "" + name.startsWith("update"));
        }
        print(tool, send(tool, "PUT", words.getFirst(), query, form), directory);
    }

    private void get(V2Commands tool, String key) {
        Answer answer = read(tool, key);
        Node node = answer.node();
        if (node != null && node.isDirectory()) {
            throw new ExitException(node.key() + ": is a directory");
        }
        answer.print(tool.out(), tool.format());
    }

    private Answer read(V2Commands tool, String key) {
        Map<String, String> query = new LinkedHashMap<>();
        query.put("quorum", "" + on("quorum"));
        query.put("recursive", "" + on("recursive"));
        query.put("sorted", "" + on("sort"));
        return send(tool, "GET", key, query, Map.of());
    }

    private void remove(V2Commands tool, String key) {
        Map<String, String> query = new LinkedHashMap<>();
        if (on("dir")) {
            query.put("dir", "true");
        }
        if (on("recursive")) {
            query.put("recursive", "true");
        }
        if (!value("with-value").isEmpty()) {
            query.put("prevValue", value("with-value"));
        }
        if (!value("with-index").equals("0")) {
            query.put("prevIndex", value("with-index"));
        }
        Answer answer = send(tool, "DELETE", key, query, Map.of());
        Node node = answer.node();
        print(tool, answer, node != null && node.isDirectory());
    }

    private void list(V2Commands tool, String key) {
        Answer answer = read(tool, key);
        Node node = answer.node();
        if (tool.format().equals("json")) {
            answer.json(tool.out());
        } else if (node != null && !node.isDirectory()) {
            tool.out().println(node.key());
        } else if (node != null) {
            print(tool.out(), node);
        }
    }

    private void print(PrintStream out, Node directory) {
        for (Node node : directory.children()) {
            out.println(node.key() + (on("p") && node.isDirectory() ? "/" : ""));
            print(out, node);
        }
    }

    private void watch(V2Commands tool, String key) {
        tool.host().endless().run();
        long after = Long.parseLong(value("after-index"));
        KeyWatch watch = new KeyWatch(tool, key, on("recursive"), after);
        do {
            Answer answer = watch.next();
            Node node = answer.node();
            if (node != null && on("recursive") && !tool.format().equals("json")) {
                tool.out().println("[" + answer.action() + "] " + node.key());
            }
            answer.print(tool.out(), tool.format());
            tool.out().flush();
        } while (on("forever"));
    }
}
