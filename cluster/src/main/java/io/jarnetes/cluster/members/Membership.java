package io.jarnetes.cluster.members;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.advice.Cures;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.directory.MemberData;
import io.jarnetes.cluster.directory.MemberFolders;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.Event;
import io.jarnetes.cluster.state.MemberAdvice;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.state.MemberSlot.Role;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.EtcdRoot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.etcd.server.apply.LogReplay;
import io.jarnetes.etcd.storage.membership.Member;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Matches etcd's members with the slots of {@link CommandLines}, and decides who may start. */
final class Membership {

    /** The peer URL that etcdutl gives a restored member by default. */
    private static final List<String> DEFAULT_URL = List.of("http://localhost:2380");

    private final Path dir;
    private final Policy policy;
    private final CommandLines lines;
    private final MemberUrls urls;
    private final FreeNames freeNames;
    private final OneCluster oneCluster;
    private final ReplacedData replaced = new ReplacedData();
    private final Supplier<EtcdRoot> root;
    private final Consumer<String> notices;
    private final Consumer<Event> events;
    private final Runnable onChange;

    /** The ID of each slot's member. etcd learns a new member's name only when it has joined. */
    private final Map<String, Long> ids = new HashMap<>();

    /** The peer port with which each running member was started. */
    private final Map<String, Integer> listening = new HashMap<>();

    /** All IDs in the order of their addition, which is the order in which people start them. */
    private final Set<Long> idsInOrder = new LinkedHashSet<>();

    private final Set<String> reported = new HashSet<>();
    private MemberList list = MemberList.NONE;

    /**
     * @param onChange runs under this object's lock, after the slots have changed
     */
    Membership(
            Policy policy,
            CommandLines lines,
            BooleanSupplier authEnabled,
            Consumer<String> notices,
            Consumer<Event> events,
            Runnable onChange) {
        this.events = events;
        this.dir = lines.spec().dataDir();
        this.policy = policy;
        this.lines = lines;
        this.urls = new MemberUrls(lines);
        this.freeNames = new FreeNames(dir, lines, urls);
        this.oneCluster = new OneCluster(dir, policy, lines::members);
        EtcdRoot login = lines.spec().insecureEtcd() ? EtcdRoot.PASSWORD : EtcdRoot.CERTIFICATE;
        this.root = () -> authEnabled.getAsBoolean() ? login : EtcdRoot.NOT_NEEDED;
        this.notices = notices;
        this.onChange = onChange;
    }

    /**
     * Reads the members' folders while none runs.
     *
     * @throws UserException if they don't form one cluster
     */
    synchronized void load() {
        recordUnstarted(List.of());
        int before;
        do {
            // A folder that gets a slot may have a newer list, which names further members.
            before = lines.members().size();
            UnclaimedFolders.find(dir, lines, urls).forEach(this::assign);
        } while (lines.members().size() > before);
        InterruptedRemoval.finish(lines).ifPresent(this::markRemoved);
        survivor().flatMap(Survivor::find).ifPresent(this::keepOnly);
        List<MemberData> all = oneCluster.checkAll();
        replaced.accept(all);
        // If all folders were deleted while `up` ran, keep the old list, so that no member starts
        // empty.
        if (!all.isEmpty()) {
            list = MemberData.newestList(all);
            // Keep the IDs of members that haven't joined yet: they have no folder to read them
            // from.
            ids.values()
                    .removeIf(id -> list.withId(id).filter(member -> !member.started()).isEmpty());
            all.forEach(data -> ids.put(data.name(), data.memberId()));
        }
        match();
    }

    private void markRemoved(MemberSlot gone) {
        changeSlots(slot -> slot.equals(gone) ? slot.removed() : slot);
        notices.accept("finished the removal of " + gone.name() + ", which was interrupted");
    }

    private Optional<Survivor> survivor() {
        return Manifests.of(dir).map(manifests -> new Survivor(manifests, lines));
    }

    /**
     * Marks all other members as removed. We can't wait for etcd to report their removal, because a
     * survivor with old data may not know them all.
     */
    private void keepOnly(String name) {
        if (lines.members().size() > 1) {
            changeSlots(slot -> slot.name().equals(name) ? slot : slot.removed());
            notices.accept(
                    name
                            + " starts as a cluster of one, so the others are no longer members; their folders stay as they are");
        }
    }

    /** Takes a running member's list, unless another member is ahead of it. */
    synchronized void follow(MemberList newer) {
        if (list.isEmpty()
                || (newer.clusterId() == list.clusterId() && newer.index() > list.index())) {
            list = newer;
            match();
        }
    }

    private void match() {
        if (list.isEmpty()) {
            return;
        }
        list.members().forEach(member -> idsInOrder.add(member.id()));
        changeSlots(slot -> slot.isMember() ? match(slot) : slot);
        recordUnstarted(adviceForUnstarted());
    }

    private MemberSlot match(MemberSlot slot) {
        Long id = ids.get(slot.name());
        Optional<Member> found =
                Optional.ofNullable(id).flatMap(list::withId).or(() -> list.named(slot.name()));
        if (found.isPresent()) {
            Member member = found.get();
            ids.put(slot.name(), member.id());
            return new MemberSlot(
                    slot.number(), slot.clientPort(), peerPort(slot, member), role(member));
        }
        if (id != null && !list.removed().contains(id)) {
            return slot;
        }
        ids.remove(slot.name());
        return slot.removed();
    }

    private static Role role(Member member) {
        return member.learner() ? Role.LEARNER : Role.VOTER;
    }

    /** Follows {@code member update}, unless the member couldn't start at its new URL. */
    private int peerPort(MemberSlot slot, Member member) {
        int port = urls.peerPort(member);
        if (port == slot.peerPort() || port == listening.getOrDefault(slot.name(), -1)) {
            return port;
        }
        if (list.members().size() == 1 && member.peerUrls().equals(DEFAULT_URL)) {
            return slot.peerPort();
        }
        Optional<String> problem = urls.problem(member);
        if (problem.isPresent() && reported.add(problem.get())) {
            String cure =
                    cure(List.of(Cures.updateMember(member.id(), lines.peerUrl(slot.peerPort()))));
            notices.accept("%s keeps its port: %s; %s".formatted(slot.name(), problem.get(), cure));
        }
        return problem.isPresent() ? slot.peerPort() : port;
    }

    private void changeSlots(UnaryOperator<MemberSlot> change) {
        store(lines.ports().members().stream().map(change).toList());
    }

    private void store(List<MemberSlot> slots) {
        if (slots.equals(lines.ports().members())) {
            return;
        }
        events.accept(new Event.MembersPlaced(slots, true));
        lines.use(slots);
        onChange.run();
    }

    private void recordUnstarted(List<MemberAdvice> advice) {
        events.accept(
                new Event.MembersAdded(
                        advice.stream()
                                .map(each ->
                                        policy.explains()
                                                ? each
                                                : new MemberAdvice(
                                                        each.name(),
                                                        each.learner(),
                                                        each.cause(),
                                                        List.of()))
                                .toList()));
    }

    /** The added members that have no slot yet. */
    private List<Member> unstarted() {
        return idsInOrder.stream()
                .filter(id -> !ids.containsValue(id))
                .flatMap(id -> list.withId(id).stream())
                .filter(member -> !member.started())
                .toList();
    }

    private List<MemberAdvice> adviceForUnstarted() {
        List<MemberAdvice> all = new ArrayList<>();
        for (Member member : unstarted()) {
            freeNames
                    .nameFor(member, all.stream().map(MemberAdvice::name).toList())
                    .ifPresent(name -> all.add(advice().unstarted(name, member)));
        }
        return all;
    }

    /** Advice for a user who tries to start an added member under a name other than etcd-N. */
    synchronized Optional<String> nameHint() {
        return adviceForUnstarted().stream()
                .findFirst()
                .map(advice ->
                        "`up` names etcd's members etcd-N, regardless of the name in `etcdctl member add`; %s"
                                .formatted(
                                        policy.recommend(
                                                Prompt.of(dir)
                                                        .line(Cures.startMember(advice.name())))));
    }

    /** Admits added members that reuse the peer port of a removed one whose folder is deleted. */
    synchronized void admitReplacements() {
        for (Member member : unstarted()) {
            lines.ports().members().stream()
                    .filter(slot -> !slot.isMember() && slot.peerPort() == urls.peerPort(member))
                    .filter(slot -> !MemberData.hasFiles(lines.member(slot).folder()))
                    .filter(_ -> lines.members().size() < ClusterSpec.MOST_MEMBERS)
                    .findFirst()
                    .ifPresent(slot -> assign(slot.name(), member));
        }
    }

    /**
     * Gives this name to a member that was added.
     *
     * @throws UserException if no member was added, or the added one can't start
     */
    synchronized void admit(String name) {
        requireRoom();
        Path folder = Manifests.memberFolder(dir, name);
        Member member =
                freeNames
                        .memberFor(name, unstarted())
                        .orElseThrow(() -> cannotJoin(advice().notAdded(name)));
        if (MemberData.hasFiles(folder) || advice().obstacle(name, member).isPresent()) {
            throw cannotJoin(advice().unstarted(name, member));
        }
        assign(name, member);
    }

    /**
     * Gives a manifest's name to the added member that has its peer URL.
     *
     * @return false if no such member was added
     * @throws UserException if it was, but can't start
     */
    synchronized boolean admit(Applicant applicant) {
        String name = applicant.manifest().key();
        Member member =
                unstarted().stream().filter(applicant::hasPeerUrlOf).findFirst().orElse(null);
        if (member == null) {
            return false;
        }
        requireRoom();
        Optional<String> obstacle =
                applicant
                        .obstacle(list)
                        .or(() -> advice().obstacle(name, member).map(MemberAdvice::cause));
        if (obstacle.isPresent()) {
            throw new UserException(obstacle.get());
        }
        assign(name, member, applicant.clientPorts());
        return true;
    }

    private void requireRoom() {
        if (lines.members().size() >= ClusterSpec.MOST_MEMBERS) {
            throw new UserException(
                    "`up` runs at most %d members of etcd; remove one with `etcdctl member remove ID`"
                            .formatted(ClusterSpec.MOST_MEMBERS));
        }
    }

    private void assign(String name, Member member) {
        assign(name, member, List.of());
    }

    private void assign(String name, Member member, List<Integer> wantedClientPorts) {
        List<MemberSlot> slots = new ArrayList<>(lines.ports().members());
        slots.removeIf(slot -> slot.name().equals(name));
        slots.add(
                new MemberSlot(
                        MemberSlot.numberOf(name),
                        urls.freeClientPort(name, wantedClientPorts, list.members()),
                        urls.peerPort(member),
                        role(member)));
        slots.sort(Comparator.comparingInt(MemberSlot::number));
        ids.put(name, member.id());
        replaced.expectNew(name);
        store(slots);
        recordUnstarted(adviceForUnstarted());
    }

    /**
     * Checks a member just before its run.
     *
     * @param othersRun false if {@link #load} has just read its folder
     * @return whether it has to join the others first
     * @throws UserException if the member must not start
     */
    synchronized boolean starting(String name, boolean othersRun) {
        MemberSlot slot =
                lines.slot(name)
                        .filter(MemberSlot::isMember)
                        .orElseThrow(() -> cannotJoin(advice().notAdded(name)));
        if (othersRun && survivor().filter(each -> each.forces(name)).isPresent()) {
            throw new UserException(name + " can't force a new cluster while other members run");
        }
        CommandLines.Member own = lines.member(slot);
        boolean hasData = MemberData.exists(own.folder());
        Optional<Member> member = Optional.ofNullable(ids.get(name)).flatMap(list::withId);
        // A member publishes its client URLs at its first start.
        if (member.isPresent()
                && (hasData
                        ? isOfRemovedMember(own.folder())
                        : !member.get().clientUrls().isEmpty())) {
            throw refusal(
                    Failure.Kind.DATA_MISSING,
                    advice().lost(own, member.get(), !unstarted().isEmpty()));
        }
        if (hasData) {
            checkData(own, othersRun);
        } else {
            replaced.expectNew(name);
        }
        listening.put(name, slot.peerPort());
        return !hasData && !list.isEmpty();
    }

    private void checkData(CommandLines.Member own, boolean othersRun) {
        Path folder = own.folder();
        if (MemberData.read(folder).filter(data -> data.hasForeignWal(folder)).isPresent()) {
            String cause = MemberData.wal(folder) + ": " + LogReplay.FOREIGN;
            String cure = policy.recommend(Prompt.of(dir).jarnetes("status"));
            throw new UserException(new Failure(Failure.Kind.DATA_DAMAGED, "", cause, cure));
        }
        if (othersRun && !replaced.mayRejoin(own)) {
            throw oneCluster.refusal(
                    "the data of " + own.name() + " was replaced while other members ran");
        }
    }

    /** Whether a member's next run may take etcd back to an earlier state. */
    synchronized boolean mayGoBack(String name) {
        // A member that drops the others may have been behind them.
        return survivor().filter(each -> each.forces(name)).isPresent()
                || lines.slot(name).map(lines::member).filter(replaced::hasChanged).isPresent();
    }

    ReplacedData replaced() {
        return replaced;
    }

    private boolean isOfRemovedMember(Path folder) {
        return !list.removed().isEmpty()
                && MemberData.read(folder)
                        .filter(data -> list.removed().contains(data.memberId()))
                        .isPresent();
    }

    synchronized void ended(String name) {
        listening.remove(name);
        replaced.ended(name);
        // A replacement may have been added while this member still had its port.
        if (!lines.isMember(name)) {
            recordUnstarted(adviceForUnstarted());
        }
    }

    /** Whether a member still runs at the peer port that it had before an update. */
    synchronized boolean hasMoved(MemberSlot slot) {
        return listening.getOrDefault(slot.name(), slot.peerPort()) != slot.peerPort();
    }

    /** A joining member must name all others, including those that {@code up} doesn't run. */
    synchronized String initialCluster() {
        Map<Long, String> names = new HashMap<>();
        ids.forEach((name, id) -> names.put(id, name));
        return list.members().stream()
                .flatMap(member ->
                        member.peerUrls().stream()
                                .map(url ->
                                        names.getOrDefault(
                                                        member.id(), Long.toHexString(member.id()))
                                                + "="
                                                + url))
                .sorted()
                .collect(Collectors.joining(","));
    }

    private StartAdvice advice() {
        return new StartAdvice(
                policy,
                list,
                urls,
                lines.members().stream()
                        .filter(member -> MemberData.exists(member.folder()))
                        .toList(),
                new Cures(dir, Files::exists));
    }

    private UserException cannotJoin(MemberAdvice advice) {
        return refusal(Failure.Kind.CANNOT_JOIN, MemberFolders.clearing(dir, advice));
    }

    private UserException refusal(Failure.Kind kind, MemberAdvice advice) {
        return new UserException(new Failure(kind, "", advice.cause(), cure(advice.commands())));
    }

    private String cure(List<Command> commands) {
        return policy.cure("run " + Prompt.of(dir).inTurn(EtcdRoot.authorize(commands, dir, root)));
    }
}
