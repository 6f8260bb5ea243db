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
 * @param gatewayIp the node's address in its pod CIDR, where DNS is served
 * @param podCidrs the pod CIDRs of all nodes
 * @param foreignPodIps the addresses outside these CIDRs that another CNI plugin has given to this node's pods
 * @param clusterIps the cluster IPs of all Services
 * @param ports the ports of all Services
 * @param isolatedPods the allowances of this node's isolated pods, by address
 */
record PacketFilterState(
        String gatewayIp,
        Collection<String> podCidrs,
        Collection<String> foreignPodIps,
        Collection<String> clusterIps,
        List<PortRules> ports,
        Map<Direction, Map<String, List<AllowedTraffic>>> isolatedPods) {}
