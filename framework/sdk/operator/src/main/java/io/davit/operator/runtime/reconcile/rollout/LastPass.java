package io.davit.operator.runtime.reconcile.rollout;

import java.util.Map;

/**
 * What a replica remembers of a resource's last reconciliation. A difference from it cannot come from another release,
 * because that would be another process.
 *
 * @param digests the latest of each object
 * @param changes those since the resource was last ready
 * @param knownToDisrupt whether these digests have been found to restart pods, so that no further dry run is needed
 * @param hasBeenReady whether the resource has been ready in this process
 */
record LastPass(
        String uid,
        Map<String, String> digests,
        OwnInputs inputs,
        OwnInputs.Changes changes,
        boolean knownToDisrupt,
        boolean hasBeenReady) {}
