namespace Aurigraph.Calibration.Monitoring.Steps;

/// <summary>The labels that usual configurations of Prometheus and Kubernetes give to all series of a target.</summary>
internal static class TargetLabels
{
    /// <summary>The labels that every query must keep.</summary>
    public static readonly string[] Address = ["job", "instance", "node"];

    /// <summary>Labels that say what a node is.</summary>
    public static readonly string[] OfNode = ["exported_node", "role", "container"];

    /// <summary>Labels with the name of a pod.</summary>
    public static readonly string[] Pods = ["pod", "kubernetes_pod_name", "pod_name", "k8s_pod_name"];

    /// <summary>Labels that mostly tell networks apart.</summary>
    public static readonly string[] Networks = ["cluster", "namespace", "kubernetes_namespace", "network"];

    /// <summary>Labels of the service through which a pod was found.</summary>
    public static readonly string[] Services = ["service", "endpoint", "kubernetes_name"];

    /// <summary>Whether a label names a replica of Prometheus, as <c>prometheus_replica</c> and <c>__replica__</c> do.</summary>
    public static bool IsReplica(string label) => label.TrimEnd('_').EndsWith("replica", StringComparison.Ordinal);

    /// <summary>Whether a label is any of these.</summary>
    public static bool IsUsual(string label) =>
        IsReplica(label) || new[] { Address, OfNode, Pods, Networks, Services }.Any(kind => kind.Contains(label, StringComparer.Ordinal));
}
