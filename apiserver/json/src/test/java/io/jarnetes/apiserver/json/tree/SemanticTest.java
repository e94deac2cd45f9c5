package io.jarnetes.apiserver.json.tree;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class SemanticTest {

    private static ObjectNode json(String text) {
        return (ObjectNode) JsonMapper.shared().readTree(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    {'env': []}                         | {}                                  | true
                    {'env': null}                       | {'env': []}                         | true
                    {'resources': {'limits': {}}}       | {}                                  | true
                    {'stdin': false, 'workingDir': ''}  | {}                                  | true
                    {'fromANewerServer': 1}             | {}                                  | true
                    {'resources': {'limits': {'a': '1Ki'}}} | {'resources': {'limits': {'a': '1024'}}} | true
                    {'resources': {'limits': {'a': '1Ki'}}} | {'resources': {'limits': {'a': '1k'}}}   | false
                    {'resources': {'limits': {'a': '0'}}}   | {'resources': {'limits': {'b': '0'}}}    | false
                    {'securityContext': {}}             | {}                                  | false
                    {'securityContext': {'privileged': false}} | {'securityContext': {}}      | false
                    {'restartPolicy': ''}               | {}                                  | false
                    {'args': ['']}                      | {}                                  | false
                    {'args': ['a', 'b']}                | {'args': ['b', 'a']}                | false
                    """)
    void theSchemaSaysWhatEqualsAnAbsentField(String one, String other, boolean equal) {
        assertThat(Semantic.equal("core.v1.Container", json(one), json(other))).isEqualTo(equal);
        assertThat(Semantic.equal("core.v1.Container", json(other), json(one))).isEqualTo(equal);
    }

    @Test
    void theSchemasInsideACrdsItemsAreStructsToo() {
        String type = "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps";
        ObjectNode stored = json("{'items': {'type': 'object'}}");
        assertThat(
                        Semantic.equal(
                                type,
                                json("{'items': {'type': 'object', 'required': []}}"),
                                stored))
                .isTrue();
        assertThat(Semantic.equal(type, json("{'items': {'type': 'object', 'not': {}}}"), stored))
                .isFalse();
    }

    @Test
    void everyValueOfACustomResourceCounts() {
        ObjectNode thing = json("{'apiVersion': 'example.com/v1', 'kind': 'Thing'}");
        assertThat(Semantic.equal(thing, thing.deepCopy())).isTrue();
        assertThat(Semantic.equal(thing, thing.deepCopy().set("spec", thing.arrayNode())))
                .isFalse();
    }
}
