package io.jarnetes.apiserver.server.registry.core.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.generic.UpdateRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class PodRulesTest {

    private static final JsonNode TEMPLATE =
            JsonMapper.shared()
                    .readTree(
                            """
                            {"spec": {"restartPolicy": "Always", "dnsPolicy": "Default",
                              "containers": [{
                                "name": "a", "image": "a", "imagePullPolicy": "Always",
                                "terminationMessagePolicy": "File",
                                "securityContext": {"privileged": true}}]}}
                            """);

    @Test
    void privilegedContainersNeedAllowPrivileged() {
        assertThat(errors(TEMPLATE, true)).isEmpty();
        assertThat(errors(TEMPLATE, false))
                .containsExactly(
                        "template.spec.containers[0].securityContext.privileged: Forbidden:"
                                + " disallowed by cluster policy");
    }

    @Test
    void hostProcessesNeedAllowPrivileged() {
        JsonNode template = TEMPLATE.deepCopy();
        template.withObject("/spec").put("hostNetwork", true);
        template.withObject("/spec/containers/0")
                .putObject("securityContext")
                .putObject("windowsOptions")
                .put("hostProcess", true);
        assertThat(errors(template, true)).isEmpty();
        assertThat(errors(template, false))
                .containsExactly(
                        "template.spec: Forbidden: hostProcess containers are disallowed by cluster policy");
    }

    @Test
    void aStoredPrivilegedContainerIsNoExcuse() {
        UpdateRules rules =
                (object, old) -> new PodRules(false).validateTemplate(object.called("template"));
        FieldErrors errors = new FieldErrors();
        rules.onlyNewErrors().validate(Field.of(TEMPLATE, errors), (ObjectNode) TEMPLATE);
        assertThat(errors.all())
                .extracting(FieldError::detail)
                .containsExactly("disallowed by cluster policy");
    }

    @Test
    void aSecondStatusOfTheSameNameRevivesNoContainer() {
        UpdateRules rules = PodStatusRules::validate;
        for (List<ObjectNode> change :
                List.of(
                        List.of(inStates("terminated"), inStates("terminated", "running")),
                        List.of(inStates("running", "terminated"), inStates("running")))) {
            FieldErrors errors = new FieldErrors();
            rules.onlyNewErrors().validate(Field.of(change.getLast(), errors), change.getFirst());
            assertThat(errors.all())
                    .extracting(FieldError::detail)
                    .containsExactly("may not be transitioned to non-terminated state");
        }
    }

    private static ObjectNode inStates(String... states) {
        ObjectNode pod = (ObjectNode) TEMPLATE.deepCopy();
        pod.withObject("/spec").put("restartPolicy", "Never");
        for (String state : states) {
            pod.withArray("/status/containerStatuses")
                    .addObject()
                    .put("name", "a")
                    .putObject("state")
                    .putObject(state);
        }
        return pod;
    }

    private static List<String> errors(JsonNode template, boolean allowPrivileged) {
        FieldErrors errors = new FieldErrors();
        new PodRules(allowPrivileged).validateTemplate(new Field(template, "template", errors));
        return errors.all().stream().map(FieldError::toString).toList();
    }
}
