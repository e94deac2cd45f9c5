package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.control.ControlClient;
import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.state.Fault;
import io.jarnetes.cluster.text.UserException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** {@code jarnetes member}: what the buttons of the console's view Raft do. */
public final class MemberCommand extends OwnCommand {
    private static final String USAGE =
            """
            Usage: jarnetes member ACTION [NAME...] [--data-dir DIR]

            Breaks and repairs a running `up`. A NAME is a member of etcd (etcd-2, or just 2), another
            component (kube-scheduler), a simulated node (node-1), or all of those (node).

              stop, start      stops it gracefully; starts it, without waiting until it is ready
              restart          stops and starts it; with no NAME, restarts all and undoes faults
              mend             undoes all faults, and starts all that is stopped; off in a challenge

            Only for members of etcd:

              start            also starts a new member as etcd-N, after `etcdctl member add`
              kill             ends it without handing over its leadership or saving its database
              pause, unpause   stops its clock; it answers neither members nor clients
              cut, connect     lets nothing pass between it and the other members
              slow, unslow     delays its traffic with the other members by %d ms each way
            """
                    .formatted(Fault.DELAY_MILLIS);

    private static final String RESTART = "restart";

    private final Flag<String> dataDir = flags.dataDir("The directory given to `up`.");

    public MemberCommand() {
        super("member", USAGE);
    }

    @Override
    public List<String> words() {
        return Stream.concat(
                        Stream.of(MemberAction.values()).map(MemberAction::word),
                        Stream.of(RESTART))
                .toList();
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        String action = action(words);
        List<String> members =
                words.stream()
                        .skip(1)
                        .map(word -> word.matches("[0-9]+") ? "etcd-" + word : word)
                        .toList();
        if (members.isEmpty() && !List.of(MemberAction.MEND.word(), RESTART).contains(action)) {
            throw new UserException(
                    "name a member, as in `jarnetes member %s etcd-2`".formatted(action));
        }
        Path dir = OwnFlags.directory(dataDir);
        ControlClient up = ControlClient.of(dir, ChallengePolicy.orUsual(dir), invocation, name());
        List<CommandLines.Member> before = etcdMembers(dir);
        Request request =
                MemberAction.of(action)
                        .<Request>map(known -> new Request.Act(known, members))
                        .orElse(new Request.Restart(members));
        up.send(request).lines().forEach(invocation.out()::println);
        for (CommandLines.Member member : etcdMembers(dir)) {
            if (members.contains(member.name()) && !before.contains(member)) {
                invocation
                        .out()
                        .printf(
                                "%s joins etcd's cluster at %s, with the client URL %s%n",
                                member.name(), member.peerUrl(), member.clientUrl());
            }
        }
        return 0;
    }

    private static List<CommandLines.Member> etcdMembers(Path dir) {
        return CommandLines.ofLastStart(dir).members();
    }
}
