package io.jarnetes.status;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.observe.ObservedMember;
import io.jarnetes.cluster.observe.UpstreamTexts.Alarm;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.text.EtcdRoot;
import io.jarnetes.etcd.access.reader.MemberReader.Listed;
import io.jarnetes.status.ApiFacts.Unreadable;
import io.jarnetes.status.EtcdFacts.Overwritten;
import io.jarnetes.status.EtcdFacts.Undecrypted;
import io.jarnetes.status.ModelData.Flaw;
import io.jarnetes.status.ModelDisk.Copy;
import io.jarnetes.status.Webhook.Obstacle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers the diagnosis for a {@link ModelCluster}. All else is as in {@code healthy.txt}. */
record ModelFacts(ModelCluster model) {

    private static final String DEPLOYMENT = "/registry/deployments/default/web";
    private static final String SECRET = "/registry/secrets/default/old";
    private static final String CONFIGURATION = "validatingwebhookconfiguration";

    /**
     * @param healthy a cache of the answers in {@code healthy.txt}
     */
    Facts facts(Map<String, Object> healthy) {
        return Transcript.facts(
                ModelDisk.DIR,
                (question, method, args) -> {
                    Object own =
                            answer(method.getName(), args.length == 0 ? "" : args[0].toString());
                    if (own == null && !healthy.containsKey(question)) {
                        healthy.put(
                                question,
                                method.invoke(new Transcript("").facts().cluster(), args));
                    }
                    return Objects.requireNonNull(own == null ? healthy.get(question) : own);
                });
    }

    private @Nullable Object answer(String question, String about) {
        return switch (question) {
            case "components" ->
                    Stream.concat(
                                    model.members.stream().map(each -> each.name),
                                    Stream.of(ModelCluster.API_SERVER, "kube-controller-manager"))
                            .toList();
            case "health" ->
                    new ComponentHealth(
                            about,
                            health(about),
                            "",
                            model.hasQuorum() && model.running().getFirst().name.equals(about),
                            "",
                            "");
            case "ended" -> ended();
            case "exists" -> model.disk.exists(Path.of(about));
            case "restartFlags" -> List.copyOf(model.flags);
            case "manifestsThatSet" -> List.of();

            case "list" -> list();
            case "revision" ->
                    model.member(about).runs() ? model.member(about).data.revision() : 0L;
            case "hasWal" -> folder(about).isPresent();
            case "hasLostItsFolder" -> folder(about).isEmpty();
            case "damage" -> folder(about).filter(copy -> !copy.whole()).map(_ -> "a bad page");
            case "sources" ->
                    Optional.of(
                            model.disk.sources(
                                    model.running().stream().map(each -> each.folder).toList()));

            case "alarms" -> when(Flaw.ALARM, new Alarm(Health.NOSPACE, 1)).stream().toList();
            case "space" -> new EtcdFacts.Space(model.databaseBytes(), model.quotaBytes());
            case "content" ->
                    new EtcdFacts.Content(
                            model.has(Flaw.FREE_PAGES),
                            Map.of(SECRET, model.has(Flaw.LARGE_OBJECTS) ? 7_000_000 : 100),
                            "");
            case "denial" -> when(Flaw.NO_ROLE, "permission denied");
            case "root" ->
                    model.has(Flaw.AUTHENTICATION) ? EtcdRoot.CERTIFICATE : EtcdRoot.NOT_NEEDED;
            case "apiServerUser" ->
                    Optional.of(new ObservedMember.User("api", !model.has(Flaw.NO_USER)));

            case "answers" -> model.serves();
            case "unreadable" ->
                    Stream.concat(
                                    when(Flaw.OVERWRITTEN, new Unreadable(DEPLOYMENT, true, ""))
                                            .stream(),
                                    withoutKeys(new Unreadable(SECRET, false, "")).stream())
                            .toList();
            case "overwritten" ->
                    when(
                                    Flaw.OVERWRITTEN,
                                    new Overwritten(
                                            model.data().writes().contains(ModelData.FIRST_WRITE)
                                                    ? 2
                                                    : 0,
                                            false,
                                            Path.of("/saved")))
                            .filter(_ -> about.equals(DEPLOYMENT));
            case "undecrypted" ->
                    Optional.of(
                            withoutKeys(new Undecrypted(SECRET, "aescbc", "mine", false, true)));
            case "formerKeyFiles" -> List.of(ModelCluster.KEY_FILE);
            case "decryptsMore" -> true;
            case "webhooks" -> webhooks();
            case "backend" -> backend();
            default -> null;
        };
    }

    private <T> Optional<T> when(Flaw flaw, T answer) {
        return Optional.of(answer).filter(_ -> model.has(flaw));
    }

    private <T> List<T> withoutKeys(T answer) {
        return model.flags.contains(ModelCluster.KEYS) ? List.of() : List.of(answer);
    }

    private Optional<Copy> folder(String member) {
        return Optional.ofNullable(model.disk.copies.get(model.member(member).folder));
    }

    private Health health(String name) {
        if (!name.startsWith("etcd-")) {
            return model.serves() ? Health.OK : Health.SILENT;
        } else if (!model.member(name).runs()) {
            return Health.SILENT;
        }
        return when(Flaw.ALARM, Health.NOSPACE)
                .orElse(model.hasQuorum() ? Health.OK : Health.NO_LEADER);
    }

    private List<Listed> list() {
        return model.running().isEmpty()
                ? List.of()
                : model.members.stream()
                        .map(each -> new Listed(each.id, each.name, List.of(), false, List.of()))
                        .toList();
    }

    private List<ComponentEntry> ended() {
        List<ComponentEntry> ended = new ArrayList<>();
        model.members.stream()
                .filter(each -> !each.runs())
                .forEach(each -> ended.add(entry(each.name, each.state)));
        if (!model.apiServerRuns) {
            ended.add(entry(ModelCluster.API_SERVER, State.STOPPED));
        }
        return ended;
    }

    private static ComponentEntry entry(String name, State state) {
        return new ComponentEntry(
                new ComponentStatus(name, state, 0, "", null),
                state == State.FAILED
                        ? new Failure(Failure.Kind.DATA_DAMAGED, "a bad page")
                        : null);
    }

    private List<Webhook> webhooks() {
        boolean idle = model.has(Flaw.WEBHOOK_SCALED_DOWN) || model.has(Flaw.WEBHOOK_DRAINED);
        Webhook sound =
                new Webhook(
                        CONFIGURATION,
                        "sound",
                        "a.example.com",
                        "default/guard",
                        idle ? Obstacle.NO_ENDPOINTS : Obstacle.NONE);
        Webhook leftOver =
                new Webhook(
                        CONFIGURATION,
                        "left-over",
                        "b.example.com",
                        "default/gone",
                        Obstacle.NO_SERVICE);
        return model.has(Flaw.WEBHOOK_WITHOUT_SERVICE) ? List.of(sound, leftOver) : List.of(sound);
    }

    private Backend backend() {
        return new Backend(
                "deployment/guard",
                model.has(Flaw.WEBHOOK_SCALED_DOWN)
                        ? Backend.State.SCALED_TO_ZERO
                        : Backend.State.UNSCHEDULED,
                "",
                false,
                Map.of("node-0", when(Flaw.WEBHOOK_DRAINED, Backend.CORDON).stream().toList()));
    }
}
