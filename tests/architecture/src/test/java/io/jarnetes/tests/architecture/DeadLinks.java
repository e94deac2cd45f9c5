package io.jarnetes.tests.architecture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds references to files and headings that don't exist. It needs neither git nor a network. */
final class DeadLinks {

    /** What builds, tools, IDEs and labs leave in a checkout. */
    private static final Pattern GENERATED =
            Pattern.compile(
                    "target|node_modules|jarnetes-data|certs|etcd\\d+|\\.(?!(ci|github|mvn)$).*");

    private static final Pattern URL = Pattern.compile("\\b[a-z]+://\\S+");
    private static final Pattern SCHEME = Pattern.compile("^[a-z]+:");
    private static final Pattern PAGE = Pattern.compile("\\bdocs/[\\w/.-]+\\.md\\b");

    /** Larger files are downloads or images, not sources. */
    private static final long MAX_SOURCE_BYTES = 1 << 20;

    private final Path root;
    private final List<Path> files = new ArrayList<>();

    DeadLinks(Path root) throws IOException {
        this.root = root;
        collect(root);
    }

    private void collect(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                if (Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
                    files.add(entry);
                } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                        && !isGenerated(entry)) {
                    collect(entry);
                }
            }
        }
    }

    /** A data directory of {@code up} can have any name, and can belong to another user. */
    private static boolean isGenerated(Path folder) {
        return GENERATED.matcher(folder.getFileName().toString()).matches()
                || !Files.isReadable(folder)
                || Files.exists(folder.resolve("jarnetes.json"));
    }

    List<Path> pages() {
        return files.stream().filter(DeadLinks::isPage).toList();
    }

    /** The relative links of Markdown files that lead nowhere, each as {@code PAGE: LINK}. */
    List<String> inPages() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path page : pages()) {
            for (String link : new MarkdownPage(Files.readString(page)).links()) {
                if (!SCHEME.matcher(link).find() && !resolves(page, link)) {
                    dead.add(root.relativize(page) + ": " + link);
                }
            }
        }
        return dead;
    }

    private static boolean resolves(Path page, String link) throws IOException {
        // URLDecoder is made for forms, in which a plus sign stands for a space.
        String[] parts = URLDecoder.decode(link.replace("+", "%2B"), UTF_8).split("#", 2);
        Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
        if (!Files.exists(target)) {
            return false;
        }
        if (parts.length == 1) {
            return true;
        }
        Path shown = Files.isDirectory(target) ? target.resolve("README.md") : target;
        return isPage(shown)
                && Files.exists(shown)
                && new MarkdownPage(Files.readString(shown)).anchors().contains(parts[1]);
    }

    /** The pages that any file names by their path and that don't exist, as {@code FILE: PATH}. */
    List<String> inMentions() throws IOException {
        List<String> dead = new ArrayList<>();
        for (Path file : files) {
            if (Files.isReadable(file) && Files.size(file) <= MAX_SOURCE_BYTES) {
                // Any bytes are valid in this charset, so binary files need no special case.
                String text = URL.matcher(Files.readString(file, ISO_8859_1)).replaceAll("");
                PAGE.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .filter(path -> !Files.exists(root.resolve(path)))
                        .forEach(path -> dead.add(root.relativize(file) + ": " + path));
            }
        }
        return dead;
    }

    private static boolean isPage(Path file) {
        return file.toString().endsWith(".md");
    }
}
