// Benchmarks. Start them with: dotnet run --project tests/Benchmarks -c Release -- ARGUMENTS
//
// Without arguments: event queues, deliveries to actors and steps of the consensus core, each with a baseline; about a minute.
//   --filter '*Core*'
//       only steps of the consensus core, with the bytes they allocate
//   scale FOLDER
//       cost of whole simulations against nodes and against load, with charts in FOLDER; under a minute
//   lane
//       throughput of a lane between two nodes over loopback
//   loss [SECONDS [CONGESTION_CONTROL]]
//       the model of packet loss beside TCP connections whose packets the kernel drops; needs root, ip and nft; under a minute
//   consensus FOLDER [--rounds N] [--seconds S] [--loads NAME,...] [--sides NAME,...]
//       our consensus and that of DotNext, three processes each on the disk of FOLDER; about ten minutes
//   etcd PROGRAM FOLDER [--seconds S] [--idle S] [--sides NAME,...] [--etcd PATH] ...
//       CPU time and finality of three live nodes beside three members of etcd; two minutes
//       With --puts N, both sides instead commit as many puts of 1 KB as they can, N in each entry; three minutes
//   roles FOLDER [COSTS]
//       each role of `million` alone at its full rate, and the CPU time of its threads beside the simulation; 7 GB, two minutes
//   stores FOLDER [NAME...]
//       our log of batches and logs of other libraries on the disk of FOLDER; some minutes
//   archives PROGRAM FOLDER [SEGMENTS]
//       the start of a slim node, and its writer, against the size of its archive; 2 GB, about four minutes
//   history FILE|CONNECTION
//       fills a new history with 10,000 results and lists them; fails above 200 ms; under a minute
//   lookups FOLDER [ACCOUNTS [BYTES]]
//       look-ups of accounts in the state store, with earlier and current options; some minutes
//   store-model FOLDER [COSTS]
//       the model of the state store and RocksDB, with a cost table of this machine; two minutes
//   decisions PROGRAM FOLDER [--costs FILE]
//       pairs of designs, ranked by projection and by live runs; a quarter of an hour
//   orders [confirm] SEED...
//       the bills of generated needs at ten rates each, calculated or confirmed by simulation; 20 seconds or 5 minutes for each seed
//   settings DEPLOYMENT...
//       the search for the best settings against a coarse grid, for scenarios of the catalog or seeds; half a minute each
//   learn-etcd PROGRAM FOLDER [--seed N]
//       learns the costs of etcd from its metrics, projects other designs, measures them and records the errors; 16 minutes
//   learn-options PROGRAM FOLDER [--seed N]
//       the same from a scale model of Option B to one of Option C; 7 minutes
//   drawn PROGRAM FOLDER [--first N] [--seeds N] [--jobs N]
//       scenarios that the fuzzer draws, with full-size windows and backlogs, live and simulated; 6 s of load per seed
//   kills PROGRAM FOLDER [--rounds N] [--first N] [--seed S] [--shared]
//       kills several or all nodes of a live cluster at random times; half a minute per round
//   faults PROGRAM FOLDER [--rounds N] [--each N] [--seed S] [--shared]
//       mixed faults on five live validators, and the same schedule simulated; ten minutes
//   wipes PROGRAM FOLDER [--losses N] [--each N] [--spacing S] [--seed S] [--live] [--shared]
//       wipes the disk of a validator and crashes another one at random times
//       With --shared, these three put several nodes into a process, and hit both single nodes and whole containers.
//   power PROGRAM FOLDER [--rounds N] [--first N] [--seed S] [--port P] [--keep] [--records]
//       cuts the power of nodes on disk images at random calls, also after kills and failed writes; needs root; some seconds per round
using System.Globalization;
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

if (args is ["lane", .. var rest])
    return await LaneBenchmark.RunAsync(rest).ConfigureAwait(false);
if (args is ["loss", .. var lossy])
    return LossComparison.Run(lossy);
if (args is ["etcd", .. var beside])
    return await EtcdComparison.RunAsync(beside).ConfigureAwait(false);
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
if (args is ["decisions", .. var pairs])
    return DecisionStudy.Run(pairs);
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
if (args is ["scale", var charts])
{
    ScaleStudy.Run(charts);
    return 0;
}
if (args is ["archives", .. var archives])
    return await ArchiveGrowth.RunAsync(archives).ConfigureAwait(false);
if (args is ["history", var history])
    return HistoryListing.Run(history);
if (args is ["lookups", var disk, .. var sizes])
{
    LookupComparison.Run(
        disk,
        sizes.Length > 0 ? long.Parse(sizes[0], CultureInfo.InvariantCulture) : 4_000_000,
        sizes.Length > 1 ? int.Parse(sizes[1], CultureInfo.InvariantCulture) : 42);
    return 0;
}
if (args is ["store-model", var modelled, .. var table])
{
    StoreModelComparison.Run(modelled, table.Length > 0 ? Path.GetFullPath(table[0]) : "reference");
    return 0;
}
if (args is ["stores", var folder, .. var names])
{
    StoreComparison.Run(folder, names);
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
