package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.challenges.format.Folder;
import io.jarnetes.challenges.format.Text;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.kubeclient.Resource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads checks. An instance collects what one check needs from the set-up. */
public final class Checks {

    private final List<Consumer<Baseline>> preparations = new ArrayList<>();
    private final Map<String, Function<Entry, Rule>> parsers = new TreeMap<>();

    private Checks(Folder folder) {
        ObjectChecks objects = new ObjectChecks(this);
        parsers.put("ready", entry -> ReadyCheck.parse(entry, this));
        parsers.put("exists", objects::exists);
        parsers.put("absent", objects::absent);
        parsers.put("kept", objects::kept);
        parsers.put("unchanged", objects::unchanged);
        parsers.put("field", objects::field);
        parsers.put("selects", objects::selects);
        parsers.put("count", objects::count);
        RequestChecks requests = new RequestChecks(this, folder);
        parsers.put("can", entry -> requests.can(entry, true));
        parsers.put("cannot", entry -> requests.can(entry, false));
        parsers.put("no-new-permissions", requests::noNewPermissions);
        parsers.put("admits", entry -> requests.admits(entry, true));
        parsers.put("refuses", entry -> requests.admits(entry, false));
        parsers.put("writable", EtcdChecks::writable);
        parsers.put("members", EtcdChecks::members);
        parsers.put("key", EtcdChecks::key);
        parsers.put("database", EtcdChecks::database);
        parsers.put("running", RunningCheck::parse);
        parsers.put("certificate", Certificates::parse);
        parsers.put("encrypted", EncryptionChecks::encrypted);
        parsers.put("encryption-keys", entry -> EncryptionChecks.keys(entry, this));
        parsers.put("any", this::any);
        parsers.put("not", this::not);
    }

    /**
     * @param entry a mapping whose only key is the check's name
     */
    public static Check parse(Entry entry, Folder folder) {
        Checks checks = new Checks(folder);
        return new Check(checks.rule(entry), checks.preparations);
    }

    /** Judges a check once, during the set-up; empty if it holds. */
    public static Optional<Text> whyNot(Check check, Path dir, Baseline baseline) {
        check.prepare(baseline);
        return Inspection.judge(dir, baseline, List.of(check.rule)).getFirst();
    }

    private Rule rule(Entry entry) {
        Entry chosen = entry.choice(parsers.keySet());
        return Objects.requireNonNull(parsers.get(chosen.key())).apply(chosen);
    }

    private Rule any(Entry entry) {
        List<Rule> rules = nonEmpty(entry).stream().map(this::rule).toList();
        return cluster -> {
            List<Unmet> failures = new ArrayList<>();
            for (Future<Optional<Unmet>> each : cluster.begin(rules)) {
                Optional<Unmet> failure = Observer.result(each);
                if (failure.isEmpty()) {
                    return;
                }
                failures.add(failure.get());
            }
            throw new Unmet(
                    failures.getFirst().reason, failures.stream().allMatch(each -> each.certain));
        };
    }

    private Rule not(Entry entry) {
        Rule rule = rule(entry);
        return cluster -> {
            Unmet failure = cluster.failure(rule).orElseThrow(Shortfall.NOT_YET::found);
            if (!failure.certain) {
                throw failure;
            }
        };
    }

    static List<Entry> nonEmpty(Entry list) {
        if (list.list().isEmpty()) {
            throw list.mistake(list.key() + " must not be empty");
        }
        return list.list();
    }

    void afterSetup(Consumer<Baseline> preparation) {
        preparations.add(preparation);
    }

    ObjectRef object(Entry entry) {
        ObjectRef object = ObjectRef.parse(entry);
        requireKind(entry, object.kind());
        return object;
    }

    /** Reports a misspelt kind. One in another group may be for a CRD that the student installs. */
    void requireKind(Entry entry, String name) {
        Optional<Resource> builtIn = Kinds.BUILT_IN.named(name);
        if (builtIn.isPresent()) {
            requireScope(entry, builtIn.get());
            return;
        }
        afterSetup(baseline -> {
            Optional<Resource> custom = baseline.kinds().named(name);
            if (custom.isEmpty() && !Kinds.hasCustomGroup(name)) {
                throw entry.mistake(
                        "there is no resource type \"%s\"; if the student creates its CRD, write PLURAL.GROUP"
                                .formatted(name));
            }
            custom.ifPresent(resource -> requireScope(entry, resource));
        });
    }

    private static void requireScope(Entry entry, Resource resource) {
        if (!resource.namespaced() && entry.has("namespace")) {
            throw entry.get("namespace").mistake(resource.plural() + " have no namespace");
        }
    }
}
