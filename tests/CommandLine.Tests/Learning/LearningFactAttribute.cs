using Aurigraph.Live.Tests.Endpoints.Prometheus;
using Aurigraph.Testbed.Tests.Budgets;

namespace Aurigraph.CommandLine.Tests.Learning;

/// <summary>A test that learns from real servers through a real Prometheus; skipped where something that it needs is missing.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class LearningFactAttribute : FactAttribute
{
    /// <summary>Looks for what the test needs.</summary>
    /// <param name="etcd">Whether it starts etcd.</param>
    /// <param name="study">Whether it needs the whole machine, with control groups, for minutes. It then runs only on request.</param>
    public LearningFactAttribute(bool etcd, bool study)
    {
        (Etcd, Study) = (etcd, study);
        if (study && StudyFolder.Root is null)
            Skip = $"This needs the whole machine for several minutes. Set {StudyFolder.Variable} to a folder for its results.";
        else if (etcd && EtcdMember.Program is null)
            Skip = "There is no program named etcd on PATH (Debian: package etcd-server).";
        else
            Skip = new PrometheusFactAttribute().Skip ?? (study ? new ControlGroupFactAttribute().Skip : null);
    }

    public bool Etcd { get; }

    public bool Study { get; }
}
