package io.davit.containers.network;

import io.davit.network.policy.Allowance;
import io.davit.network.policy.Direction;
import io.davit.network.service.PortRules;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * What a node's packet filter has to do, for IPv4.
 *
 * @param gateway the node's address in its pods' range, where DNS answers
 * @param podRanges of all nodes
 * @param clusterIps of all Services
 * @param ports of all Services
 * @param isolated what is allowed for the pods of this node that a policy isolates, by their addresses
 */
record Traffic(
        String gateway,
        Collection<String> podRanges,
        Collection<String> clusterIps,
        List<PortRules> ports,
        Map<Direction, Map<String, List<Allowance>>> isolated) {}
