package io.jarnetes.challenges;

import io.jarnetes.challenges.files.ChallengeFiles;
import io.jarnetes.challenges.format.Entry;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Page;
import io.jarnetes.challenges.format.Script;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.challenges.goals.Goals;
import io.jarnetes.challenges.setup.InitialCluster;
import io.jarnetes.challenges.setup.Steps;
import io.jarnetes.console.lessons.Language;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A challenge's folder, parsed. The task, the hints and the solution are Markdown.
 *
 * @param task without the title
 * @param hints three, without their headings
 * @param repair the solution's commands, which run in one shell
 * @param wrongRepairs each is a repair that the goals must not accept
 */
public record Challenge(
        Folder folder,
        Summary summary,
        Text task,
        List<Text> hints,
        Text solution,
        List<Script> repair,
        List<Script> wrongRepairs,
        InitialCluster cluster,
        Steps setup,
        Goals goals) {

    /** Needs no cluster. Throws a {@code UserException} with file and line at the first mistake. */
    public static Challenge read(Folder folder) {
        Summary summary = Summary.read(folder);
        Entry root = folder.yaml(Folder.DEFINITION);
        InitialCluster cluster = InitialCluster.parse(root.orEmpty("cluster"));
        return new Challenge(
                folder,
                summary,
                Page.both(folder, "task.md", Page::body),
                readHints(folder),
                Page.both(folder, "solution.md", Page::text),
                readRepair(folder),
                folder.has("wrong.md")
                        ? new Page(folder, "wrong.md", Language.ENGLISH).scripts()
                        : List.of(),
                cluster,
                Steps.parse(root.get("setup"), folder, cluster),
                Goals.parse(root.get("goals"), folder));
    }

    /** The challenge that a data directory's cluster is built from. */
    public static Challenge stored(Path dataDir) {
        return read(Folder.unzip(ChallengeFiles.definition(dataDir)));
    }

    private static List<Text> readHints(Folder folder) {
        List<String> english = new Page(folder, "hints.md", Language.ENGLISH).hints();
        List<String> chinese = new Page(folder, "hints.md", Language.CHINESE).hints();
        return IntStream.range(0, english.size())
                .mapToObj(i -> new Text(english.get(i), chinese.get(i)))
                .toList();
    }

    private static List<Script> readRepair(Folder folder) {
        List<Script> repair = new Page(folder, "solution.md", Language.ENGLISH).scripts();
        new Page(folder, "solution.md", Language.CHINESE).requireScripts(repair);
        return repair;
    }

    public String name() {
        return folder.name();
    }
}
