// Benchmarks and studies. README.md in this folder lists them.
using System.Globalization;
using Aurigraph.Benchmarks.Contracts;
using Aurigraph.Benchmarks.Crashes;
using Aurigraph.Benchmarks.Crashes.Power;
using Aurigraph.Benchmarks.Etcd;
using Aurigraph.Benchmarks.Learning;
using Aurigraph.Benchmarks.Network;
using Aurigraph.Benchmarks.Projection;
using Aurigraph.Benchmarks.Replication;
using Aurigraph.Benchmarks.Roles;
using Aurigraph.Benchmarks.Speed;
using Aurigraph.Benchmarks.Stores;
using BenchmarkDotNet.Columns;
using BenchmarkDotNet.Configs;
using BenchmarkDotNet.Jobs;
using BenchmarkDotNet.Running;
using BenchmarkDotNet.Toolchains.InProcess.Emit;

if (args is ["loss", .. var lossy])
    return LossComparison.Run(lossy);
if (args is ["etcd", .. var beside])
    return await EtcdComparison.RunAsync(beside).ConfigureAwait(false);
if (args is ["forgeries", .. var builds])
    return await ForgeryComparison.RunAsync(builds).ConfigureAwait(false);
if (args is ["learn-etcd", .. var ofEtcd])
    return await EtcdStudy.RunAsync(ofEtcd).ConfigureAwait(false);
if (args is ["learn-options", .. var ofOptions])
    return await ScaleModelStudy.RunAsync(ofOptions).ConfigureAwait(false);
if (args is ["roles", .. var roles])
    return RoleStudy.Run(roles);
if (args is ["drawn", .. var drawn])
    return DrawnStudy.Run(drawn);
if (args is ["kills", .. var kills])
    return KillStudy.Run(kills);
if (args is ["faults", .. var faults])
    return MixedFaultStudy.Run(faults);
if (args is ["wipes", .. var wipes])
    return WipeStudy.Run(wipes);
if (args is ["power", .. var power])
    return PowerStudy.Run(power, Console.Out);
if (args is ["settings", .. var deployments])
    return await SettingsStudy.RunAsync(deployments).ConfigureAwait(false);
if (args is ["orders", .. var needs])
    return await OrderStudy.RunAsync(needs).ConfigureAwait(false);
if (args is ["consensus", var place, .. var settings])
    return await ConsensusComparison.RunAsync(place, settings).ConfigureAwait(false);
if (args is ["consensus-member", var side, var number, var ports, var home, var load])
{
    await MemberHost.RunAsync(side, int.Parse(number, CultureInfo.InvariantCulture),
        [.. ports.Split(',').Select(p => int.Parse(p, CultureInfo.InvariantCulture))], home, Load.Of(load)).ConfigureAwait(false);
    return 0;
}
if (args is ["executor"])
{
    ExecutorComparison.Run();
    return 0;
}
if (args is ["serial"])
{
    SerialWork.Run();
    return 0;
}
if (args is ["scale", var charts])
{
    ScaleStudy.Run(charts);
    return 0;
}
if (args is ["archives", .. var archives])
    return await ArchiveGrowth.RunAsync(archives).ConfigureAwait(false);
if (args is ["store-model", var modelled, .. var table])
{
    StoreModelComparison.Run(modelled, table.Length > 0 ? Path.GetFullPath(table[0]) : "reference");
    return 0;
}

// Runs in process, because a build per benchmark would take longer than the benchmarks.
Job job = Job.Default
    .WithToolchain(InProcessEmitToolchain.Instance)
    .WithInvocationCount(1)
    .WithUnrollFactor(1)
    .WithWarmupCount(2)
    .WithIterationCount(7);
ManualConfig config = DefaultConfig.Instance.AddJob(job).HideColumns(Column.Error, Column.RatioSD);
BenchmarkSwitcher.FromAssembly(typeof(QueueBenchmarks).Assembly).Run(args.Length > 0 ? args : ["--filter", "*"], config);
return 0;
