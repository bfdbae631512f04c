using System.Diagnostics;
using System.Text.Json;
using Aurigraph.Calibration.Fitting;
using Aurigraph.Calibration.Fitting.ReferenceRuns;
using Aurigraph.Experiment;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Benchmarks.Roles;

/// <summary>Runs each role of <c>million</c> alone against stand-ins, and compares the CPU time of its single threads with the
/// simulation. If the machine cannot reach the full rate, the times are scaled to it.</summary>
internal static class RoleStudy
{
    /// <summary>Runs the study, or one of its processes, and returns the exit code.</summary>
    public static int Run(string[] arguments)
    {
        switch (arguments)
        {
            case ["--node", var role, var ports, var folder]:
                RoleProcess.RunNode(Named(role), Role.Million(ports), folder);
                return 0;
            case ["--stand-ins", var role, var ports]:
                RoleProcess.RunStandIns(Named(role), Role.Million(ports));
                return 0;
            case [var folder, .. { Length: <= 1 } table]:
                Compare(folder, Role.Million([.. table.Select(file => $"costs.base={Path.GetFullPath(file)}")]));
                return 0;
            default:
                Console.Error.WriteLine("Usage: roles FOLDER [COSTS]");
                return 2;
        }
    }

    private static Role Named(string name) => Role.All.Single(role => role.Name == name);

    private static void Compare(string folder, ExperimentDefinition million)
    {
        var simulated = new CountedRun(million, CancellationToken.None);
        Console.WriteLine("Share of a core at the full rate, measured and (projected).\n\n| role | TPS | loop | writers | applying |");
        foreach (Role role in Role.All)
        {
            (ThreadUse measured, ThreadUse projected) = (Measure(role, million, folder), Project(role, simulated));
            string Shares(Func<ThreadUse, double> thread)
            {
                double Percent(ThreadUse use) => 100 * thread(use) / 1e9 / use.Transactions * million.Workload.PeakRate;
                return Invariant($"{Percent(measured):0} % ({Percent(projected):0})");
            }
            Console.WriteLine(Invariant($"| {role.Name} | {measured.Transactions / measured.Seconds:N0} ")
                + $"| {Shares(use => use.Loop)} | {Shares(use => use.Writers)} | {Shares(use => use.Applying)} |");
        }
    }

    /// <summary>The busiest simulated node that has the role.</summary>
    private static ThreadUse Project(Role role, CountedRun run)
    {
        double Time(CostCounts counts) => counts.Only(cost => cost.Unit == NodeCostUnit.Cpu).Price(cost => cost.In(run.Experiment.Costs));
        bool leads = role.Node == Role.Leader;
        IEnumerable<NodeId> alike = run.Experiment.Deployment.Nodes(role.Node.Role).Where(node => leads == (node == run.Leader));
        NodeId[] busiest = [alike.MaxBy(node => Time(run.OnLoops([node])))];
        double seconds = run.Experiment.Duration.Seconds;
        return new ThreadUse(seconds, run.CommittedTps * seconds, Time(run.OnLoops(busiest)),
            Time(run.OffLoops(busiest).Only(PairedRun.OfWriters.Contains)),
            Time(run.InWindow(busiest).Only(cost => cost == CostKey.ApplyPerTransaction)));
    }

    private static ThreadUse Measure(Role role, ExperimentDefinition million, string folder)
    {
        int port = FreePorts.Find(3 * million.Deployment.AllNodes.Count()) ?? throw new IOException("No ports are free.");
        string ports = Invariant($"live.basePort={port}");
        DirectoryInfo data = Directory.CreateDirectory(Path.Combine(folder, Invariant($"{role.Name}-{Environment.ProcessId}")));
        using Process standIns = OwnProgram.Start("roles", "--stand-ins", role.Name, ports);
        using Process node = OwnProgram.Start("roles", "--node", role.Name, ports, data.FullName);
        try
        {
            string? line;
            while ((line = node.StandardOutput.ReadLine()) is [not '{', ..])
                standIns.StandardInput.WriteLine(line);
            return JsonSerializer.Deserialize<ThreadUse>(line ?? "null") is { Transactions: > 0 } use ? use
                : throw new InvalidOperationException($"The {role.Name} has stopped, or applied nothing.");
        }
        finally
        {
            standIns.Kill();
            node.Kill();
            node.WaitForExit();
            data.Delete(recursive: true);
        }
    }
}
