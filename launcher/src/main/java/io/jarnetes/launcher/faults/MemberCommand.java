package io.jarnetes.launcher.faults;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.launcher.commands.OwnCommand;
import io.jarnetes.launcher.commands.OwnFlags;
import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.directory.DirectoryLock;
import io.jarnetes.launcher.directory.Remembered;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.text.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** {@code jarnetes member}: what the buttons of the console's view Raft do. */
public final class MemberCommand extends OwnCommand {
    private static final String USAGE =
            """
            Usage: jarnetes member ACTION [MEMBER...] [--data-dir DIR]

            Breaks and mends the etcd members of a running `up`. A MEMBER is etcd-2, or just 2.

              stop, start      ends it in order; starts it, without waiting until it is ready
              kill             ends it without handing over its leadership or saving its database
              pause, unpause   stops its clock; it answers neither members nor clients
              cut, connect     lets nothing pass between it and the other members
              slow, unslow     delays its traffic with the other members by %d ms each way
              mend             undoes all of these, for all members
            """
                    .formatted(MemberFaults.DELAY.toMillis());

    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");

    public MemberCommand() {
        super("member", USAGE);
    }

    @Override
    public List<String> words() {
        return Stream.of(MemberAction.values()).map(MemberAction::word).toList();
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        MemberAction action =
                words.stream()
                        .findFirst()
                        .flatMap(MemberAction::of)
                        .orElseThrow(() ->
                                new UserException(
                                        "the first word must be one of "
                                                + String.join(", ", words())));
        List<String> members =
                words.stream()
                        .skip(1)
                        .map(word -> word.matches("[0-9]+") ? "etcd-" + word : word)
                        .toList();
        if (members.isEmpty() && action != MemberAction.MEND) {
            throw new UserException(
                    "name a member, as in `jarnetes member %s etcd-2`".formatted(action.word()));
        }
        Path dir = OwnFlags.directory(dataDir);
        if (!DirectoryLock.isHeld(dir) || !Files.exists(DataDirectory.envFile(dir))) {
            throw new UserException(DataDirectory.nothingRuns(dir));
        }
        if (Remembered.read(dir).process().elsewhere()) {
            throw new UserException(
                    "the control plane on %s runs in a container: use `docker exec CONTAINER jarnetes member %s`"
                            .formatted(dir, Shell.line(words)));
        }
        FaultPort.send(dir, action, members);
        return 0;
    }
}
