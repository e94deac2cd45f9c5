package io.jarnetes.benchmarks.measure;

import io.jarnetes.benchmarks.report.Headline;
import io.jarnetes.benchmarks.report.Section;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The command line of hack/bench. */
public final class Options {
    /** The Pods of one Deployment in a full run. */
    public static final int POD_STEP = 500;

    private static final String USAGE =
            """
            usage: hack/bench [AREA [PART...] | AREA,AREA... | headline] [FLAG...]

              --check              exit with 1 if a ratio misses its limit in targets.tsv; a failed
                                   measurement always exits with 2
              --against COMMIT     compare start, memory, puts, Pods and etcdctl with a commit instead of upstream,
                                   in a short run; the limits are in against.tsv, and RESULTS.md stays unchanged
              --short              fewer and shorter rounds, and at most eight minutes for each area
              --smoke              a tiny trial run that leaves RESULTS.md unchanged
              --prepare            only build, train, download and create the data; use it before --short
              --runs N             the number of rounds, where an area has several
              --peer FOLDER        another build of upstream's kube-apiserver, controller manager and scheduler
              --pods N, --large N  for scheduler: the Pods on 100 nodes, and on 1,000
              --definitions N      for definitions: the number of CRDs; the limits are for 1,000
              --objects N          for apiserver: the length of the lists; leaves RESULTS.md unchanged
              --minutes N          for churn: its length; the limits are for the default of 60
              --rate N             for churn: the rounds in a minute
              --java-options TEXT  for large max: added to the cluster's JAVA_TOOL_OPTIONS, to try another collector

            headline measures the sections behind the first table of RESULTS.md, and is the only run
            that changes this table. The parts `pods three`, `large nodes` and `large max` are not
            measured with the rest of their area.

            With flags but no area, all areas except churn and large are measured. The variable
            RESULTS names another file.

            areas:\
            """;

    private static final List<Section> AGAINST =
            List.of(Section.DEPLOYMENT, Section.PODS, Section.ETCDCTL, Section.WRITES);

    private final List<Section> sections;
    private final Set<String> switches = new HashSet<>();
    private final Map<String, Integer> numbers = new HashMap<>();
    private final boolean headline;
    private @Nullable Path peer;
    private String javaOptions = "";

    /**
     * @throws IllegalArgumentException with a sentence for the user
     */
    public Options(List<String> args) {
        List<String> names = new ArrayList<>();
        for (Iterator<String> words = args.iterator(); words.hasNext(); ) {
            String word = words.next();
            switch (word) {
                case "--check", "--short", "--smoke", "--prepare" -> switches.add(word);
                case "--runs",
                        "--objects",
                        "--pods",
                        "--large",
                        "--definitions",
                        "--minutes",
                        "--rate" ->
                        numbers.put(word, parseNumber(word, value(word, words)));
                case "--against" -> {
                    // The script builds the commit.
                    var _ = value(word, words);
                    switches.addAll(List.of(word, "--short"));
                }
                case "--peer" -> peer = servers(value(word, words));
                case "--java-options" -> javaOptions = value(word, words).strip();
                default -> names.add(word);
            }
        }
        require(
                !has("--against") || names.isEmpty(),
                "--against chooses its areas itself, and takes no " + String.join(" ", names));
        headline = names.contains("headline");
        require(
                !headline || (names.size() == 1 && numbers.isEmpty() && !has("--short")),
                "headline has fixed sections and sizes, and takes only --check, --peer, --prepare and --smoke");
        if (has("--against")) {
            sections = AGAINST;
        } else if (headline) {
            sections = Headline.sections();
        } else if (names.isEmpty() && !switches.isEmpty()) {
            sections = Section.published().stream().filter(Section::byDefault).toList();
        } else {
            sections = choose(names);
        }
        require(
                javaOptions.isEmpty() || sections.equals(List.of(Section.MAXIMUM)),
                "--java-options is only for `large max`");
    }

    private static List<Section> choose(List<String> names) {
        List<Section> all = Section.published();
        String area = names.isEmpty() ? "" : names.getFirst();
        if (names.size() == 1 && area.contains(",")) {
            return Stream.of(area.split(",", -1))
                    .distinct()
                    .flatMap(one -> choose(List.of(one)).stream())
                    .toList();
        }
        List<Section> ofArea = all.stream().filter(each -> each.area().equals(area)).toList();
        require(!ofArea.isEmpty(), USAGE + " " + String.join(" ", areasOf(all)));
        if (names.size() == 1) {
            return ofArea.stream().filter(Section::withArea).toList();
        }
        List<String> known = ofArea.stream().map(Section::part).toList();
        List<String> parts = names.subList(1, names.size());
        String hint =
                known.size() == 1
                        ? ""
                        : "; parts of " + area + ": " + String.join(" ", known).strip();
        parts.forEach(part -> require(known.contains(part), "unknown argument " + part + hint));
        return ofArea.stream().filter(each -> parts.contains(each.part())).toList();
    }

    private static String value(String flag, Iterator<String> words) {
        require(words.hasNext(), flag + " needs a value");
        return words.next();
    }

    private static int parseNumber(String flag, String text) {
        boolean pods = flag.equals("--pods") || flag.equals("--large");
        int least = pods ? 2 * POD_STEP : flag.equals("--objects") ? 100 : 1;
        int number = text.matches("[0-9]{1,6}") ? Integer.parseInt(text) : 0;
        require(number >= least, flag + " " + text + ": must be from " + least + " to 999999");
        require(
                !pods || number % POD_STEP == 0,
                flag + " " + text + ": must be a multiple of " + POD_STEP);
        return number;
    }

    private static Path servers(String text) {
        Path path = Path.of(text).toAbsolutePath();
        for (String server :
                List.of("kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
            Path program = path.resolve(server);
            require(
                    Files.isRegularFile(program) && Files.isExecutable(program),
                    "--peer " + text + ": this isn't a folder with " + server);
        }
        return path;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    private static List<String> areasOf(List<Section> sections) {
        return sections.stream().map(Section::area).distinct().toList();
    }

    public List<String> areas() {
        return areasOf(sections);
    }

    public List<Section> sections() {
        return sections;
    }

    /** Whether this run replaces the headline table. */
    public boolean headline() {
        return headline;
    }

    /** More flags for the JVM of the largest cluster; may be empty. */
    public String javaOptions() {
        return javaOptions;
    }

    public boolean has(String flag) {
        return switches.contains(flag) || numbers.containsKey(flag);
    }

    public int number(String flag, int otherwise) {
        return numbers.getOrDefault(flag, otherwise);
    }

    /** A folder with other Kubernetes servers than those of hack/lib/peers. */
    public Optional<Path> peer() {
        return Optional.ofNullable(peer);
    }

    /** Chooses between the values for a full run, for --short, and for --smoke. */
    public <T> T size(T full, T brief, T smoke) {
        return has("--smoke") ? smoke : has("--short") ? brief : full;
    }
}
