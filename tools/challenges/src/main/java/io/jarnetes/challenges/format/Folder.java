package io.jarnetes.challenges.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.backup.registry.Printable;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.base.yaml.YamlValue;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.text.Digests;
import io.jarnetes.text.SavedText;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a challenge. Each is read once, when it is first asked for, so it doesn't matter
 * what else is in the folder. A seed decides the words of {@code ${random:NAME}}.
 */
public final class Folder {

    public static final String DEFINITION = "challenge.yaml";

    private static final int MAX_FILES = 100;
    private static final int MAX_FILE_BYTES = 1 << 20;
    private static final int MAX_TOTAL_BYTES = 4 << 20;
    private static final int MAX_PROBLEM_CHARACTERS = 600;
    private static final int WORD_LETTERS = 12;
    private static final Pattern UNDECODED = Pattern.compile("[\\x00\\ufffd]");
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\ufffe\\uffff&&[^\\n\\t]]");

    private final String name;
    private final String prefix;
    private final Source source;
    private final String seed;
    private final Map<String, byte[]> files = new ConcurrentHashMap<>();
    private final Map<String, List<Entry>> manifests = new ConcurrentHashMap<>();
    private @Nullable ManifestReader manifestReader;

    /**
     * @param prefix what messages put before a file's name
     */
    private Folder(String name, String prefix, Source source, String seed) {
        this.name = Printable.line(name);
        this.prefix = prefix;
        this.source = source;
        this.seed = seed;
    }

    /** A folder that isn't on disk, such as one in the jar. */
    public Folder(String name, Source source) {
        this(name, name + "/", source, newSeed());
    }

    private static String newSeed() {
        return Long.toHexString(ThreadLocalRandom.current().nextLong());
    }

    /** A teacher's folder. */
    public static Folder read(Path path) {
        if (!Files.isDirectory(path)) {
            throw new UserException(
                    Printable.line(
                            path + " is not a folder: name the folder that has " + DEFINITION));
        }
        try {
            Path root = path.toRealPath();
            String name = Objects.toString(root.getFileName(), "challenge");
            String prefix = path + path.getFileSystem().getSeparator();
            return new Folder(name, prefix, Source.confinedTo(root), newSeed());
        } catch (IOException e) {
            throw new UserException(Printable.line(Sentence.of(e)), e);
        }
    }

    /** Reads what {@link #zip} has written. */
    public static Folder unzip(Path file) {
        try (ZipFile zip = new ZipFile(file.toFile())) {
            String[] label = String.valueOf(zip.getComment()).split("\n", 3);
            if (label.length < 3) {
                throw new IOException("it has no name");
            }
            Folder folder = new Folder(label[1], label[2], _ -> null, label[0]);
            for (ZipEntry entry : zip.stream().limit(MAX_FILES + 1).toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    folder.keep(entry.getName(), in);
                }
            }
            return folder;
        } catch (IOException e) {
            throw UserException.because("cannot read the challenge in " + file, e);
        }
    }

    /** Has only the files that have been read, so parse the challenge first. */
    public byte[] zip() {
        if (!files.containsKey(DEFINITION)) {
            throw new IllegalStateException("the challenge " + name + " has not been parsed");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setComment(String.join("\n", seed, name, prefix));
            for (var file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** The same files with other random words. */
    public Folder redrawn() {
        Folder folder = new Folder(name, prefix, source, newSeed());
        folder.files.putAll(files);
        return folder;
    }

    public String name() {
        return name;
    }

    /** Compares the files that either folder has read. */
    public boolean sameFiles(Folder other) {
        Set<String> names = new HashSet<>(files.keySet());
        names.addAll(other.files.keySet());
        return names.stream()
                .allMatch(file ->
                        has(file) && other.has(file) && text(file).equals(other.text(file)));
    }

    public boolean has(String file) {
        return load(file, problem -> mistake(file, 1, problem));
    }

    /** A file's text, with line feeds as line ends. */
    public String text(String file) {
        if (!has(file)) {
            throw mistake(file, 1, "this file is missing" + renaming(file));
        }
        String text =
                SavedText.decodeLeniently(Objects.requireNonNull(files.get(file)))
                        .replaceAll("\r\n?", "\n");
        refuse(UNDECODED, file, text, "unknown encoding: save the file as UTF-8");
        return text;
    }

    /** Advice if a missing file is there with another ending, which Windows hides. */
    private String renaming(String file) {
        String stem = file.replaceFirst("\\.\\w+$", "");
        return Stream.of(file + ".txt", stem + ".txt", stem + ".yml", stem + ".yaml")
                .filter(this::has)
                .findFirst()
                .map(found -> "; should " + found + " have this name?")
                .orElse("");
    }

    /** The only document of a file. */
    public Entry yaml(String file) {
        List<Entry> documents = documents(file, "the file", Entry.PLACEHOLDER);
        if (documents.size() > 1) {
            throw documents.get(1).mistake("the file must be one YAML document: remove the ---");
        }
        return documents.getFirst();
    }

    /** Parses a manifest file, and validates objects of built-in kinds against the schema. */
    public synchronized List<Entry> manifests(Entry fileName) {
        String file = file(fileName);
        ManifestReader reader = manifestReader == null ? new ManifestReader() : manifestReader;
        manifestReader = reader;
        return manifests.computeIfAbsent(
                file, _ -> reader.objects(documents(file, "the object", Entry.RANDOM_PLACEHOLDER)));
    }

    /** Reads the file that an entry names, and returns its name for {@link #text}. */
    public String file(Entry fileName) {
        String written = fileName.text();
        List<String> parts = new ArrayList<>(List.of(written.split("[/\\\\]", -1)));
        if (parts.getFirst().isEmpty() || parts.contains("..") || written.contains(":")) {
            throw fileName.mistake(
                    "\""
                            + written
                            + "\" must name a file inside the challenge's folder, such as shop.yaml");
        }
        parts.removeAll(List.of("", "."));
        String file = String.join("/", parts);
        if (!load(file, fileName::mistake)) {
            throw fileName.mistake("the challenge's folder has no file " + file + renaming(file));
        }
        return file;
    }

    private List<Entry> documents(String file, String called, Pattern placeholders) {
        String text = text(file);
        refuse(CONTROL, file, text, "YAML allows no control characters");
        try {
            List<YamlValue> documents = YamlValue.documents(text);
            if (documents.isEmpty()) {
                throw mistake(file, 1, "the file is empty");
            }
            return documents.stream()
                    .map(value -> new Entry(this, file, called, value, placeholders))
                    .toList();
        } catch (YamlException e) {
            throw mistake(file, e.line(), e.getMessage() + advice(text, e));
        }
    }

    /** For the common mistakes that the parser's message doesn't explain. */
    private static String advice(String text, YamlException e) {
        String line = text.lines().skip(e.line() - 1L).findFirst().orElse("");
        if (line.matches(" *\t.*")) {
            return "; indent with spaces, not tabs";
        }
        if (line.contains("${") && String.valueOf(e.getMessage()).contains("','")) {
            return "; put a value with ${...} in quotes";
        }
        int space = text.indexOf('\u00a0');
        if (space >= 0) {
            return "; line " + lineAt(text, space) + " has a no-break space";
        }
        return line.matches(".*: .*:( .*)?")
                        && String.valueOf(e.getMessage()).contains("mapping values")
                ? "; put a value with a colon in quotes"
                : "";
    }

    /** The line of some text inside a value that begins at a line, and may have several. */
    int lineWith(String part, String file, int from) {
        List<String> lines = text(file).lines().toList();
        return IntStream.rangeClosed(from, lines.size())
                .filter(line -> lines.get(line - 1).contains(part))
                .findFirst()
                .orElse(from);
    }

    private static int lineAt(String text, int index) {
        return (int) text.substring(0, index + 1).lines().count();
    }

    private void refuse(Pattern characters, String file, String text, String problem) {
        Matcher found = characters.matcher(text);
        if (found.find()) {
            throw mistake(file, lineAt(text, found.start()), problem);
        }
    }

    /** Returns whether the file exists. */
    private boolean load(String file, Function<String, UserException> mistake) {
        if (files.containsKey(file)) {
            return true;
        }
        try (InputStream in = source.open(file)) {
            if (in != null) {
                keep(file, in);
            }
            return in != null;
        } catch (IOException e) {
            throw mistake.apply("cannot read " + file + ": " + Sentence.of(e));
        } catch (InvalidPathException e) {
            throw mistake.apply(
                    "cannot read " + file + ": this system or its locale allows no such name");
        }
    }

    private void keep(String file, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
        int total = bytes.length + files.values().stream().mapToInt(kept -> kept.length).sum();
        if (bytes.length > MAX_FILE_BYTES || total > MAX_TOTAL_BYTES || files.size() >= MAX_FILES) {
            throw new IOException(
                    "a challenge may have %s files of up to %s MiB, and %s MiB in all"
                            .formatted(MAX_FILES, MAX_FILE_BYTES >> 20, MAX_TOTAL_BYTES >> 20));
        }
        files.put(file, bytes);
    }

    /** Only consonants, which are valid in names and in base64, and spell nothing rude. */
    String word(String placeholder) {
        byte[] digest = Digests.sha256().digest((seed + placeholder).getBytes(UTF_8));
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < WORD_LETTERS; i++) {
            word.append("bcdfghjkmnpqrstv".charAt(digest[i] & 0xF));
        }
        return word.toString();
    }

    String where(String file, int line) {
        return Printable.line(prefix + file + ":" + line);
    }

    UserException mistake(String file, int line, String problem) {
        String shown =
                problem.length() > MAX_PROBLEM_CHARACTERS
                        ? problem.substring(0, MAX_PROBLEM_CHARACTERS) + "..."
                        : problem;
        return new UserException(where(file, line) + ": " + Printable.line(shown));
    }
}
