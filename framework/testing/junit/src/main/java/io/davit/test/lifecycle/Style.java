package io.davit.test.lifecycle;

/** What a lifecycle consists of. */
public enum Style {
    /** One {@link Situation}, and random episodes. */
    RANDOM,

    /** A third of the situations, and one random episode. Three consecutive seeds have them all. */
    TOUR,

    /** Random episodes during the rollout of a release to several resources. */
    FLEET
}
