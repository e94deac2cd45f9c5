package io.jarnetes.apiserver.server.admission;

import io.jarnetes.apiserver.formats.errors.ApiException;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** Where ResourceQuotas note what is used of them. */
@FunctionalInterface
public interface QuotaLedger {

    /**
     * Changes the status of a quota in one step, whoever else writes it. A quota that is gone is
     * left alone.
     *
     * @param change gets the current quota and returns it changed; called again if somebody else
     *     has written meanwhile
     * @throws ApiException what {@code change} throws to refuse
     */
    void change(String namespace, String name, UnaryOperator<ObjectNode> change);
}
