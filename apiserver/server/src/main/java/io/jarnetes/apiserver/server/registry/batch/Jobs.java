package io.jarnetes.apiserver.server.registry.batch;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Dependents;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.selectors.FieldLabels;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Jobs: generated selectors, immutable templates, and dependents that aren't deleted by default.
 */
public final class Jobs implements Strategy {

    public static final Declaration KIND =
            Declaration.of("batch", "jobs")
                    .generation(Generation.SPEC)
                    .dependents(Dependents.ORPHANED)
                    .podSpec("spec.template.spec")
                    .disabled("spec.scheduling")
                    .selectors(FieldLabels.of().count("status.successful", "status.succeeded"))
                    .strategy(with -> new Jobs(new PodRules(with.allowPrivileged())));

    private static final String JOB_NAME = "batch.kubernetes.io/job-name";
    private static final String CONTROLLER_UID = "batch.kubernetes.io/controller-uid";

    private final JobRules rules;

    private Jobs(PodRules pods) {
        this.rules = new JobRules(pods);
    }

    @Override
    public void prepareForCreate(RequestContext context, ObjectNode job) {
        ObjectNode spec = Trees.child(job, "spec");
        if (spec.path("manualSelector").asBoolean(false)) {
            return;
        }
        ObjectNode template = Trees.child(spec, "template");
        ObjectNode labels = Trees.child(Trees.child(template, "metadata"), "labels");
        for (String name : List.of("job-name", JOB_NAME)) {
            if (!labels.has(name)) {
                labels.put(name, Meta.name(job));
            }
        }
        for (String name : List.of("controller-uid", CONTROLLER_UID)) {
            if (!labels.has(name)) {
                labels.put(name, Meta.uid(job));
            }
        }
        if (Meta.of(job).path("labels").isEmpty()) {
            // If the client sent a template without labels, the defaults had nothing to copy. They
            // would copy these only when the job is read.
            Meta.of(job).set("labels", labels.deepCopy());
        }
        ObjectNode match = Trees.child(Trees.child(spec, "selector"), "matchLabels");
        if (!match.has(CONTROLLER_UID)) {
            match.put(CONTROLLER_UID, Meta.uid(job));
        }
    }

    @Override
    public void validate(Field job) {
        Field spec = job.at("spec");
        Field selector = spec.at("selector");
        Field labels = spec.at("template").at("metadata").at("labels");
        if (!spec.at("manualSelector").flag() && selector.set()) {
            generatedSelector(job.at("metadata"), selector, labels);
        }
        validateSpec(spec);
        hostnames(job);
    }

    private void validateSpec(Field spec) {
        Field selector = spec.at("selector");
        rules.validateSpec(spec);
        if (!selector.set()) {
            selector.required("");
        }
        SelectorRules.validate(selector);
        if (SelectorRules.isValid(selector.value())) {
            SelectorRules.matchesTemplate(
                    selector.value(), spec.at("template").at("metadata").at("labels"));
        }
    }

    /** An indexed Job's pods are named after their indexes, the last of which is the longest. */
    private static void hostnames(Field job) {
        Field name = job.at("metadata").at("name");
        long completions = job.at("spec").at("completions").number();
        String longest = name.text() + "-" + (completions - 1);
        if (JobRules.isIndexed(job.at("spec"))
                && completions > 0
                && !NameRules.dns1123Label(longest).isEmpty()) {
            name.invalidText("will not able to create pod with invalid DNS label: " + longest);
        }
    }

    /** Without {@code manualSelector}, a Job's pods can't pass for those of another Job. */
    private static void generatedSelector(Field metadata, Field selector, Field labels) {
        Map<String, String> expected = new HashMap<>();
        for (String key : List.of("controller-uid", "job-name", CONTROLLER_UID, JOB_NAME)) {
            String value = metadata.at(key.endsWith("uid") ? "uid" : "name").text();
            expected.put(key, value);
            Field label = labels.key(key);
            if (!label.set()) {
                label.required("must be '" + value + "'");
            } else if (!label.text().equals(value)) {
                label.invalid(InternalForm.sorted(labels.value()), "must be '" + value + "'");
            }
        }
        if (SelectorRules.isValid(selector.value())
                && !LabelSelector.of(selector.value()).matches(expected)) {
            selector.invalid("`selector` not auto-generated");
        }
    }

    @Override
    public void validateUpdate(Field job, ObjectNode old) {
        validateSpec(job.at("spec"));
        rules.validateUpdate(job.at("spec"), old);
        hostnames(job);
    }

    @Override
    public void validateStatusUpdate(Field job, ObjectNode old) {
        JobStatusRules.validate(job, old);
    }

    @Override
    public List<String> warnings(ObjectNode job, @Nullable ObjectNode old) {
        return WorkloadWarnings.job(job, old);
    }

    @Override
    public List<String> warningsOnDelete(DeleteOptions options) {
        return List.of(
                "child pods are preserved by default when jobs are deleted; set"
                        + " propagationPolicy=Background to remove them or set"
                        + " propagationPolicy=Orphan to suppress this warning");
    }
}
