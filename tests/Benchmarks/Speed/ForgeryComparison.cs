using System.Net.Http;
using Aurigraph.Benchmarks.Etcd;
using Aurigraph.Experiment;
using Aurigraph.Live.Load;
using Aurigraph.Live.Load.Channels;
using Aurigraph.Live.Network;
using Aurigraph.Live.Nodes;
using Aurigraph.Live.Time;
using Aurigraph.Live.Transactions;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Scenarios;
using Aurigraph.Testbed.Sessions;
using Aurigraph.Units;
using static System.FormattableString;

namespace Aurigraph.Benchmarks.Speed;

/// <summary>Measures what forged signatures cost a node, beside another build. One client sends the same transactions to a validator of
/// each build in turns, and requires that exactly the forged ones are refused.</summary>
internal static class ForgeryComparison
{
    private const int Turns = 3;
    private const int PlaceOfAmount = 16;

    private static readonly double[] ForgedShares = [0, 0.01, 0.1, 1];

    /// <summary>For each protocol: the transactions of a turn, of a submission, and the submissions that are open at once.</summary>
    private static readonly (string Protocol, int Turn, int Submission, int Open)[] Loads =
        [("grpc-batch", 10_000, 200, 20), ("http", 2_000, 1, 200)];

    /// <summary>Runs the comparison, and returns the exit code.</summary>
    public static async Task<int> RunAsync(string[] arguments)
    {
        if (arguments is not [var program, var other, var folder] || !OperatingSystem.IsLinux())
        {
            await Console.Error.WriteLineAsync("Usage, on Linux: forgeries PROGRAM OTHER FOLDER").ConfigureAwait(false);
            return 2;
        }
        Console.WriteLine("protocol    forged   us of CPU time   us of the other build   ratio");
        foreach ((string protocol, int turn, int submission, int open) in Loads)
        {
            await using Target ours = await Target.StartAsync(program, protocol, folder).ConfigureAwait(false);
            await using Target theirs = await Target.StartAsync(other, protocol, folder).ConfigureAwait(false);
            await CompareAsync(ours, theirs, turn, (submission, open)).ConfigureAwait(false);
        }
        return 0;
    }

    private static async Task CompareAsync(Target ours, Target theirs, int count, (int Submission, int Open) pace)
    {
        ExperimentDefinition experiment = ours.Experiment;
        using AccountKeys keys = new(experiment.Crypto.Scheme, experiment.Seed);
        TransferSource source = new(experiment, keys, driver: 1);
        Random random = new(1);
        // The first share is only there to let both nodes compile their code.
        foreach ((int round, double share) in ForgedShares.Prepend(0).Index())
        {
            (double ourMs, double theirMs) = (0, 0);
            for (int turn = 0; turn < Turns; turn++)
            {
                byte[] content = source.Next(count);
                bool[] areForged = [.. Enumerable.Range(0, count).Select(_ => random.NextDouble() < share)];
                for (int i = 0; i < count; i++)
                    content[(i * source.Size) + PlaceOfAmount] ^= (byte)(areForged[i] ? 0x80 : 0);
                ourMs += await ours.CpuMsForAsync(content, areForged, pace).ConfigureAwait(false);
                theirMs += await theirs.CpuMsForAsync(content, areForged, pace).ConfigureAwait(false);
            }
            double toUs = 1e3 / (Turns * count);
            string figures = Invariant($"{share * 100,5} % {ourMs * toUs,16:0.0} {theirMs * toUs,23:0.0} {ourMs / theirMs,7:0.00}");
            if (round > 0)
                Console.WriteLine($"{experiment.Workload.Protocol.Name(),-10} {figures}");
        }
    }

    /// <summary>One validator of a build, with a client.</summary>
    private sealed class Target(ExperimentDefinition experiment, ServerProcess server, OriginDriver client) : IAsyncDisposable
    {
        public ExperimentDefinition Experiment => experiment;

        public static async Task<Target> StartAsync(string program, string protocol, string folder)
        {
            string home = Directory.CreateDirectory(Path.Combine(folder, Path.GetRandomFileName())).FullName;
            string file = Path.Combine(home, "scenario.yaml");
            await File.WriteAllTextAsync(file, ScenarioOf(protocol)).ConfigureAwait(false);
            ExperimentDefinition experiment = ScenarioReader.Read(file, []).Experiment!;
            var id = NodeId.Validator(1);
            ServerProcess server = new(Path.GetFullPath(program), ["node", "--config", file, "--id", $"{id}", "--data", $"{home}/data"],
                NodeVariables.All.ToDictionary(StringComparer.Ordinal), Path.Combine(home, "node.log"));
            NodeAddress http = new AddressBook(experiment).Http(id);
            await UntilReadyAsync(server, http).ConfigureAwait(false);
            PublicEndpoint endpoint = new(experiment, id, http, token: null, security: null, peakTps: 0);
            using AccountKeys keys = new(experiment.Crypto.Scheme, experiment.Seed); // The client only needs the size of signatures.
            OriginDriver client = new(
                id, endpoint.OpenAsync, new TransferSource(experiment, keys, driver: 1), new ByteCount(ClientTraffic.MessageBytesMax),
                journal: null, new Acknowledgements(), LoadDriver.LatenessMax, Console.WriteLine);
            await client.ConnectAsync(CancellationToken.None).ConfigureAwait(false);
            return new Target(experiment, server, client);
        }

        /// <summary>Sends transactions, and returns the CPU time of the node until all are answered.</summary>
        /// <exception cref="InvalidOperationException">A transaction got a wrong answer.</exception>
        public async Task<double> CpuMsForAsync(byte[] content, bool[] areForged, (int Submission, int Open) pace)
        {
            int size = content.Length / areForged.Length;
            double before = server.Read().ProcessorMs;
            var parallel = new ParallelOptions { MaxDegreeOfParallelism = pace.Open };
            await Parallel.ForAsync(0, areForged.Length / pace.Submission, parallel, async (number, cancellation) =>
            {
                int first = number * pace.Submission;
                Answers answers = new(areForged[first..(first + pace.Submission)]);
                long[] due = [.. Enumerable.Repeat(MonotonicClock.Instance.Now.Nanoseconds, pace.Submission)];
                lock (content)
                    client.Submit(due, content.AsMemory(first * size, pace.Submission * size), answers);
                await answers.AllRight.WaitAsync(Stuck.After, cancellation).ConfigureAwait(false);
            }).ConfigureAwait(false);
            return server.Read().ProcessorMs - before;
        }

        public async ValueTask DisposeAsync()
        {
            await client.DisposeAsync().ConfigureAwait(false);
            server.Dispose();
        }

        private static string ScenarioOf(string protocol) => $$"""
            schema: aurigraph.sim/1
            name: forgeries
            deployment: { containers: [ { role: validator, cores: 2, memory: 2GB } ] }
            storage: { state: memory }
            crypto: { scheme: ed25519 }
            workload:
              submitTo: validator
              client: { protocol: {{protocol}} }
              accounts: { count: 100K }
              stages: [ { rate: 1/s, for: rest } ]
            live: { basePort: {{FreePorts.Find(2 * LiveSettings.PortsPerNode)}} }
            """;

        private static async Task UntilReadyAsync(ServerProcess server, NodeAddress http)
        {
            using HttpClient asking = new(new SocketsHttpHandler { UseProxy = false });
            using CancellationTokenSource limit = new(Stuck.After);
            using PeriodicTimer pause = new(TimeSpan.FromMilliseconds(200));
            while (await pause.WaitForNextTickAsync(limit.Token).ConfigureAwait(false))
            {
                server.ThrowIfEnded();
                Task ready = asking.GetStringAsync(new Uri($"http://{http.Host}:{http.Port}/q/health/ready"), limit.Token);
                await ready.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (ready.IsCompletedSuccessfully)
                    return;
            }
        }
    }

    /// <summary>Compares the answers to one submission with what was forged.</summary>
    private sealed class Answers(bool[] areForged) : ISubmitter
    {
        private readonly TaskCompletionSource _done = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int _answered;

        public Task AllRight => _done.Task;

        public void OnFinal(int first, int count) => Note(count, !areForged.AsSpan(first, count).Contains(true), "made final");

        public void OnRejected(int first, int count, RejectionReason reason) =>
            Note(count, reason == RejectionReason.Invalid && !areForged.AsSpan(first, count).Contains(false), $"refused as {reason}");

        private void Note(int count, bool isRight, string answer)
        {
            if (!isRight)
                _done.TrySetException(new InvalidOperationException($"A transaction was wrongly {answer}."));
            if (Interlocked.Add(ref _answered, count) == areForged.Length)
                _done.TrySetResult();
        }
    }
}
