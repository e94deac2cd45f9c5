package io.jarnetes.challenges;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Page;
import io.jarnetes.challenges.format.Text;

/** What a list shows of a challenge. Reading it parses no steps, goals or manifests. */
public record Summary(String name, String topic, int level, Text title) {

    public static Summary read(Folder folder) {
        Entry root =
                folder.yaml(Folder.DEFINITION).keys("topic", "level", "cluster", "setup", "goals");
        return new Summary(
                folder.name(),
                root.get("topic").matching("[\\p{L}\\p{N}_.-]{1,30}", "one word, such as etcd"),
                root.get("level").integer(1, 3),
                Page.both(folder, "task.md", Page::title));
    }
}
