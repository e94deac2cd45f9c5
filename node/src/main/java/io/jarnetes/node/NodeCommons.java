package io.jarnetes.node;

import io.jarnetes.kubeclient.http.ClientLoop;
import io.jarnetes.kubeclient.informers.PartTable;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;

/**
 * What a program's nodes share. Each still has its own connection and credentials.
 *
 * @param podTurns limits the requests for running Pods
 * @param eventTurns limits the writes of Events
 * @param allStarted opens when no node waits for its start any more
 * @param startLimit how long a registered node waits for {@code allStarted}
 */
record NodeCommons(
        ClientLoop network,
        PartTable parts,
        Semaphore podTurns,
        Semaphore eventTurns,
        CountDownLatch allStarted,
        Duration startLimit) {

    /**
     * A thousand nodes could have five thousand requests in the server at once, and every Lease
     * would wait behind them. Lease renewals and the status of Nodes are exempt from the limits.
     */
    static final int POD_TURNS = 32;

    /** A Pod has more Events than changes of its status, and they mustn't fall behind. */
    private static final int EVENT_TURNS = 2 * POD_TURNS;

    private static final int MAX_POD_WORKERS = 4;

    NodeCommons(Duration startLimit) {
        this(
                new ClientLoop(),
                new PartTable(),
                new Semaphore(POD_TURNS, true),
                new Semaphore(EVENT_TURNS, true),
                new CountDownLatch(1),
                startLimit);
    }

    /**
     * The threads of each node. Far more threads than turns would only wait, and hold their stacks.
     */
    static int podWorkers(int nodes) {
        return Math.clamp(MAX_POD_WORKERS * POD_TURNS / nodes, 1, MAX_POD_WORKERS);
    }
}
