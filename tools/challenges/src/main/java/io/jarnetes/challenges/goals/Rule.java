package io.jarnetes.challenges.goals;

/** What a check demands of the cluster. */
interface Rule {

    /**
     * @throws Unmet unless it holds
     */
    void require(Inspection cluster);
}
