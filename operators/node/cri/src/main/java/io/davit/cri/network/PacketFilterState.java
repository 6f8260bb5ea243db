package io.davit.cri.network;

import io.davit.network.policy.AllowedTraffic;
import io.davit.network.policy.Direction;
import io.davit.network.service.PortRules;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The desired IPv4 state of a node's packet filter.
 *
 * @param gateway the node's address in its pod CIDR, where DNS is served
 * @param podRanges the pod CIDRs of all nodes
 * @param otherPods the addresses outside these CIDRs that another CNI plugin has given to this node's pods
 * @param clusterIps the cluster IPs of all Services
 * @param ports the ports of all Services
 * @param isolated the allowances of this node's isolated pods, by address
 */
record PacketFilterState(
        String gateway,
        Collection<String> podRanges,
        Collection<String> otherPods,
        Collection<String> clusterIps,
        List<PortRules> ports,
        Map<Direction, Map<String, List<AllowedTraffic>>> isolated) {}
