package io.jarnetes.etcd.extras.v2ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.extras.v2ctl.MemberCommand.Member;
import io.jarnetes.text.JsonReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** {@code cluster-health}: checks each member at the URLs that it has published. */
final class HealthCommand implements Command {
    private static final int NOT_HEALTHY = 5;
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private @Nullable Flag<Boolean> forever;

    @Override
    public String name() {
        return "cluster-health";
    }

    @Override
    public void declare(Flags flags) {
        forever = flags.bool("forever", false, "");
        flags.shorthand('f', forever);
    }

    @Override
    public int run(V2Commands tool, List<String> words) {
        boolean again = Objects.requireNonNull(forever).get();
        if (again) {
            tool.host().endless().run();
        }
        List<Member> members;
        try {
            members = MemberCommand.members(tool.api());
        } catch (ExitException e) {
            tool.out().println("cluster may be unhealthy: failed to list members");
            throw new ExitException(ApiClient.SERVER_ERROR, "" + e.getMessage(), e);
        }
        while (true) {
            long healthy = members.stream().filter(member -> isHealthy(tool, member)).count();
            boolean all = healthy == members.size();
            tool.out()
                    .println(
                            "cluster is "
                                    + (all
                                            ? "healthy"
                                            : healthy == 0 ? "unavailable" : "degraded"));
            if (!again) {
                return all ? 0 : NOT_HEALTHY;
            }
            tool.out().println("\nnext check after 10 second...\n");
            tool.out().flush();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    private static boolean isHealthy(V2Commands tool, Member member) {
        String name = "member " + member.id();
        if (member.clientUrls().isEmpty()) {
            tool.out().println(name + " is unreachable: no available published client urls");
            return false;
        }
        for (String url : member.clientUrls()) {
            try {
                String said = tool.api().at(url, "/health").text(ISO_8859_1);
                boolean healthy =
                        JsonReader.read(said) instanceof Map<?, ?> fields
                                && "true".equals(String.valueOf(fields.get("health")));
                tool.out()
                        .println(
                                healthy
                                        ? name + " is healthy: got healthy result from " + url
                                        : name + " is unhealthy: got unhealthy result from " + url);
                return healthy;
            } catch (IOException | IllegalArgumentException e) {
                tool.out()
                        .println(
                                "failed to check the health of %s on %s: Get \"%s/health\": %s"
                                        .formatted(name, url, url, ApiClient.reason(e)));
            }
        }
        tool.out()
                .println(
                        name
                                + " is unreachable: ["
                                + String.join(" ", member.clientUrls())
                                + "] are all unreachable");
        return false;
    }
}
