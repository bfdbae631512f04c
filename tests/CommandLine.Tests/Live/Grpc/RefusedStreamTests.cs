using System.Collections.Concurrent;
using Aurigraph.Applications.Records;
using Aurigraph.CommandLine.Tests.Hosting;
using Aurigraph.Live.Endpoints;
using Aurigraph.Live.Tests.Endpoints;
using Aurigraph.Live.Time;
using Aurigraph.Node.Admission;
using Aurigraph.Node.Batches;
using Aurigraph.Node.Intake;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using Aurigraph.V11;
using Aurigraph.Worlds.Intake;
using Aurigraph.Worlds.Load;
using Google.Protobuf;
using Grpc.Core;

namespace Aurigraph.CommandLine.Tests.Live.Grpc;

/// <summary>Both kinds of stream, at a node with an application that refuses for each temporary reason in turn.</summary>
public sealed class RefusedStreamTests : IAsyncLifetime, IDisposable, IAdmissionRoom
{
    private const int Size = 64;
    private static readonly NodeId Self = NodeId.Business(1);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly ConcurrentQueue<ulong> _taken = [];
    private NodeEndpoints? _node;
    private GrpcClient? _client;
    private AsyncDuplexStreamingCall<Batch, BatchResults>? _batches;
    private AsyncDuplexStreamingCall<SubmitRequest, SubmitResult>? _singles;
    private volatile Trouble _trouble;

    public enum Trouble
    {
        None,
        Sizes,
        Memory,
        NotStarted,
        NoLeader,
        OtherHistory,
        OlderVersion,
    }

    public static TheoryData<Trouble, string, bool, bool> Refusals()
    {
        (Trouble, string)[] reasons =
        [
            (Trouble.Sizes, "overloaded"), (Trouble.Memory, "memory"), (Trouble.NotStarted, "unreachable"),
            (Trouble.NoLeader, "unreachable"), (Trouble.OtherHistory, "unreachable"), (Trouble.OlderVersion, "version"),
        ];
        TheoryData<Trouble, string, bool, bool> cases = [];
        foreach ((Trouble trouble, string reason) in reasons)
        {
            foreach ((bool inBatches, bool ordersNonces) in ((bool, bool)[])[(true, true), (true, false), (false, true), (false, false)])
                cases.Add(trouble, reason, inBatches, ordersNonces);
        }
        return cases;
    }

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        _batches?.Dispose();
        _singles?.Dispose();
        await _node!.DisposeAsync();
    }

    public void Dispose() => _client?.Dispose();

    [Theory]
    [MemberData(nameof(Refusals))]
    public async Task After_a_temporary_refusal_a_stream_takes_nothing_until_that_call_comes_again(
        Trouble trouble, string reason, bool inBatches, bool ordersNonces)
    {
        await OpenAsync(inBatches, ordersNonces);
        _trouble = trouble;
        Assert.Equal(reason, await SendAsync(1, "key"));
        Assert.Equal("overloaded", await SendAsync(2));
        _trouble = Trouble.None;

        Assert.Equal("overloaded", await SendAsync(3, "key"));
        string[] again = [await SendAsync(1, "key"), await SendAsync(2), await SendAsync(3, "key")];

        Assert.Equal(["taken", "taken", "taken"], again);
        Assert.Equal([1UL, 2UL, 3UL], _taken.ToArray());
    }

    RejectionReason? IAdmissionRoom.TryTake(int count, long bytes) => _trouble switch
    {
        Trouble.Sizes => RejectionReason.Overloaded,
        Trouble.Memory => RejectionReason.Memory,
        Trouble.NotStarted => RejectionReason.Unreachable,
        _ => null,
    };

    void IAdmissionRoom.Free(int count, long bytes) => Assert.Fail("Every call that gets room is submitted.");

    private async Task OpenAsync(bool inBatches, bool ordersNonces)
    {
        var gate = new AdmissionGate(Self, 100, Duration.FromSeconds(1_000), new SubmitterProbe());
        var entrance = new NodeEntrance(Self, gate, Take, () => _trouble != Trouble.OtherHistory, MonotonicClock.Instance)
        {
            Room = this,
            IsCutOff = () => _trouble == Trouble.NoLeader,
        };
        var alone = new SingleSubmissions(entrance, new StatusTable(100, 100, TimeProvider.System), verifier: null, (_, _) => { });
        var view = new FakeNodeView(Self)
        {
            Entrance = entrance,
            Reading = () => FakeNodeView.Blank with { Protocol = new(8, 8, _trouble == Trouble.OlderVersion ? 7 : 8, []) },
            Submission = (bytes, _) =>
            {
                SubmissionOutcome outcome = alone.Submit(bytes.ToArray(), default);
                alone.Run();
                return Task.FromResult(outcome);
            },
        };
        var calls = new CallRules(1_000, 0, Size)
        {
            Kinds = 1,
            Application = new KeyedTally(),
            Records = RecordLimits.OfAllVersions(new KeyedTally()),
        };
        view.Identity = view.Identity with { Calls = calls, OrdersNonces = ordersNonces, KeepsOrder = true };
        // A batch that finds no room is refused at once. A single call is decided before any time has passed.
        var settings = new EndpointSettings { GrpcPort = 0, SubmissionTimeout = TimeSpan.Zero, HeaderTimeout = Patience };
        _node = await NodeEndpoints.StartAsync(view, settings);
        _client = new GrpcClient(_node.GrpcPort!.Value);
        if (inBatches)
            _batches = _client.Calls.SubmitBatches(deadline: GrpcClient.Deadline);
        else
            _singles = _client.Calls.SubmitStream(deadline: GrpcClient.Deadline);
    }

    private void Take(TransactionGroup group)
    {
        Assert.True(group.HasRoom);
        _taken.Enqueue(Node.Transactions.Transfer.Read(group.Content.Span).Nonce);
        ((IOutcomeReader)group.Submitter!).OnFinal(0, group.Count);
    }

    /// <summary>Sends one call, and returns "taken" or the reason of its refusal.</summary>
    private async Task<string> SendAsync(ulong nonce, params string[] keys)
    {
        byte[] call = new byte[Size];
        Call.Write(call, new Applications.Transaction { Signer = 7, WriteKeys = keys }, nonce);
        if (_batches is not null)
        {
            await _batches.RequestStream.WriteAsync(new Batch { Transactions = ByteString.CopyFrom(call) });
            Assert.True(await _batches.ResponseStream.MoveNext());
            return _batches.ResponseStream.Current.Results.Single().Refused?.Reason ?? "taken";
        }
        await _singles!.RequestStream.WriteAsync(new SubmitRequest { Raw = ByteString.CopyFrom(call) });
        Assert.True(await _singles.ResponseStream.MoveNext());
        return _singles.ResponseStream.Current.Refused?.Reason ?? "taken";
    }
}
