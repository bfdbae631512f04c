using System.Reflection;
using System.Text.RegularExpressions;
using Aurigraph.Applications;
using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Ports;
using Aurigraph.Node.Transactions;
using TransferOutcome = Aurigraph.Node.Ledger.TransferOutcome;

namespace Aurigraph.Node.Tests.Calls;

public sealed class OwnApplicationTests
{
    private static readonly AccountSettings Accounts = new(1, 0);
    private static readonly ExecutionSchedule Schedule = new([new(1, 10), new(2, 20)], [new(15, 1), new(7, 0)]);

    private readonly AccountBook _book = new(Accounts);
    private readonly Lines _log = new();

    [Fact]
    public void What_an_application_throws_makes_its_call_invalid()
    {
        Exception[] ofApplication =
        [
            new EndOfStreamException(), new IOException(), new InvalidDataException(), new FileNotFoundException("", "proof.txt"),
            new OperationCanceledException(), new TimeoutException(), new TypeInitializationException("T", new FormatException()),
            new AggregateException(new EndOfStreamException()),
        ];

        Assert.All(ofApplication, thrown => Assert.Equal(TransferOutcome.Invalid, Run(new Adding(1) { Then = () => throw thrown })));
        Assert.Equal(0, _book.Balance(0));
    }

    [Fact]
    public void A_failure_of_the_machine_gives_no_outcome_and_its_call_is_named()
    {
        Exception[] ofMachine =
        [
            new InsufficientMemoryException(), new DllNotFoundException(), new MissingMethodException(), new RegexMatchTimeoutException(),
            Assert.ThrowsAny<IOException>(() => Assembly.Load("No.Such.Library")),
            new TypeInitializationException("T", new IOException()), new TargetInvocationException(new InsufficientMemoryException()),
            new AggregateException(new FormatException(), new InsufficientMemoryException()),
        ];

        Assert.All(ofMachine, thrown =>
        {
            CallWatch watch = NewWatch();
            Assert.Same(thrown, Record.Exception(() => Run(new Adding(1) { Then = () => throw thrown }, watch)));
            Assert.Contains("the call `add` of adding version 1 in entry 5", watch.Explain(thrown), StringComparison.Ordinal);
        });
    }

    [Fact]
    public void A_call_that_only_runs_while_something_else_fails_is_not_named()
    {
        CallWatch watch = NewWatch();
        string? blame = "not asked";

        Run(new Adding(1) { Then = () => blame = watch.Explain(new InsufficientMemoryException()) }, watch);

        Assert.Equal((null, null), (blame, watch.Obstacle));
    }

    [Theory]
    [InlineData(1_000_000, false)]
    [InlineData(20_000_000, true)]
    public void A_call_that_finds_the_heap_full_is_named_only_if_it_has_taken_much_of_it(int allocated, bool isNamed)
    {
        CallWatch watch = NewWatch();
        Exception thrown = new InsufficientMemoryException();
        void Allocate()
        {
            GC.KeepAlive(new byte[allocated]);
            throw thrown;
        }

        Assert.Same(thrown, Record.Exception(() => Run(new Adding(1) { Then = Allocate }, watch)));

        Assert.Equal(isNamed, watch.Explain(thrown, isHeapFull: true) is not null);
    }

    [Fact]
    public void A_call_that_would_change_a_kept_total_is_invalid() =>
        Assert.Equal((TransferOutcome.Invalid, 0L), (Run(new Adding(1) { KeepsTotal = true }), _book.Balance(0)));

    [Fact]
    public void A_slow_call_is_named_once_and_keeps_its_outcome()
    {
        CallWatch watch = NewWatch();
        List<bool> named = [];
        void Wait()
        {
            for (int look = 0; look < 6; look++)
            {
                watch.Advance();
                named.Add(watch.Obstacle is not null);
            }
        }

        Assert.Equal(TransferOutcome.Applied, Run(new Adding(1) { Then = Wait }, watch));
        watch.Advance();

        Assert.Equal([false, false, false, true, true, true], named);
        Assert.Contains("{ entry: 5, position: 2 }", Assert.Single(_log.Warnings), StringComparison.Ordinal);
        Assert.Null(watch.Obstacle);
    }

    [Theory]
    [InlineData(10, 0, 0, 1)]
    [InlineData(11, 0, 0, 2)]
    [InlineData(15, 0, 0, 2)]
    [InlineData(15, 1, 0, 0)]
    [InlineData(21, 1, 0, 3)]
    [InlineData(10, 0, 1, 0)]
    [InlineData(11, 0, 1, 2)]
    public void The_place_of_a_call_decides_which_version_executes_it_if_any(long entry, int position, int kind, long version)
    {
        var lane = new ExecutionLane(new Adding(3), Accounts) { Schedule = Schedule };

        TransferOutcome outcome = lane.Run(CallOf(kind), new CallPlace(entry, position), _book);

        Assert.Equal((version == 0 ? TransferOutcome.Invalid : TransferOutcome.Applied, version), (outcome, _book.Balance(0)));
    }

    [Fact]
    public void Exceptions_are_logged_once_in_ten_looks_with_their_number()
    {
        CallWatch watch = NewWatch();
        var throwing = new Adding(1) { Then = () => throw new FormatException("no name") };

        for (int look = 0; look < 15; look++)
        {
            Run(throwing, watch);
            watch.Advance();
        }

        Assert.Equal(2, _log.Warnings.Count);
        Assert.Contains("`add` of adding version 1 in entry 5", _log.Warnings[0], StringComparison.Ordinal);
        Assert.Contains("FormatException: no name (9 more calls", _log.Warnings[1], StringComparison.Ordinal);
        Assert.Null(watch.Obstacle);
    }

    [Fact]
    public void A_schedule_has_one_stored_form_and_no_other_is_read()
    {
        const string Stored = ";schedule=1;version=1@10;version=2@20;skip=0@7;skip=1@15";

        Assert.Equal((Stored, ""), (Schedule.Encode(), ExecutionSchedule.Empty.Encode()));
        Assert.Equal(Schedule.EarlierVersions, ExecutionSchedule.Decode(Stored)!.EarlierVersions);
        Assert.Null(ExecutionSchedule.Decode(";schedule=2;version=1@10"));
    }

    private static byte[] CallOf(int kind)
    {
        byte[] bytes = new byte[44];
        Call.Write(bytes, new Transaction { Kind = kind, Writes = [0] }, nonce: 1);
        return bytes;
    }

    private CallWatch NewWatch() => new(new ScheduledApplication(new Adding(1), ExecutionSchedule.Empty), 1, 1, _log, marks: null);

    private TransferOutcome Run(Adding application, CallWatch? watch = null) =>
        new ExecutionLane(application, Accounts) { Watch = watch }.Run(CallOf(0), new CallPlace(5, 2), _book);

    private sealed class Lines : IOperatorLog
    {
        public List<string> Notes { get; } = [];

        public List<string> Warnings { get; } = [];

        public void Inform(string text) => Notes.Add(text);

        public void Warn(string text) => Warnings.Add(text);
    }

    /// <summary>Adds its version to an account. Version 2 brings a second kind.</summary>
    private sealed class Adding(int version) : IApplication
    {
        public string Name => "adding";

        public int Version => version;

        public IApplication Previous => new Adding(version - 1);

        public IReadOnlyList<string> Kinds => version == 1 ? ["add"] : ["add", "add-too"];

        public bool KeepsTotal { get; init; }

        public Action? Then { get; init; }

        public void Generate(TransactionDraft draft) => draft.Writes(0);

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => after.Total > before.Total;

        public bool Execute(Transaction transaction, AccountValues values)
        {
            values[0] += version;
            Then?.Invoke();
            return true;
        }
    }
}
