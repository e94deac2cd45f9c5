package io.jarnetes.etcd.ctl.etcdctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.access.client.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The words of the command line as bytes. Java decodes them with the locale's character set. That
 * loses bytes that aren't text, and in containers often everything except ASCII. The system still
 * has the original bytes.
 */
final class RawArguments {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private RawArguments() {}

    static List<String> of(List<String> args) {
        if (args.stream().allMatch(arg -> ascii(arg).equals(arg))) {
            return args;
        }
        try {
            String all = new String(Files.readAllBytes(COMMAND_LINE), ISO_8859_1);
            List<String> words = List.of(all.split("\0", -1));
            int from = words.size() - 1 - args.size();
            if (from >= 0 && same(args, words.subList(from, words.size() - 1))) {
                return words.subList(from, words.size() - 1);
            }
        } catch (IOException e) {
            // On systems without this file, Java uses UTF-8.
        }
        return args.stream().map(Bytes::of).toList();
    }

    /** Whether the system's words are the program's arguments, and not those of a launcher. */
    private static boolean same(List<String> args, List<String> words) {
        for (int i = 0; i < args.size(); i++) {
            if (!ascii(args.get(i)).equals(ascii(words.get(i)))) {
                return false;
            }
        }
        return true;
    }

    private static String ascii(String text) {
        StringBuilder kept = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < 0x80) {
                kept.append(text.charAt(i));
            }
        }
        return kept.toString();
    }
}
