using System.Runtime.InteropServices;
using System.Text;
using Aurigraph.Applications;
using Aurigraph.Applications.Mixes;
using Aurigraph.Applications.Records;
using Aurigraph.Applications.Schedules;
using Aurigraph.Node.Calls;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Records;
using Aurigraph.Node.Transactions;
using Aurigraph.Units;
using TransferOutcome = Aurigraph.Node.Ledger.TransferOutcome;

namespace Aurigraph.Node.Tests.Calls;

public sealed class RecordCallTests
{
    private const int ValueBytesMax = 65_536;

    private static readonly AccountSettings Accounts = new(2, 10);

    private readonly AccountBook _book = new(Accounts);
    private readonly Table _records = new() { ["old"] = "text"u8.ToArray() };

    public static TheoryData<string> BadKeys => ["", "a\0b", new string('k', 257), new string('ä', 129)];

    [Fact]
    public void A_call_keeps_its_keys_accounts_and_data_through_its_encoding()
    {
        byte[] bytes = Encoded(["ключ", "a/b"], ["c"]);

        Assert.True(Call.TryRead(bytes, Accounts.Count, out Transaction call) && Call.HasItsDigest(bytes, call));
        Assert.Equal(["ключ", "a/b", "c"], [.. call.WriteKeys, .. call.ReadKeys]);
        Assert.Equal((1, 7), (call.Writes[0], call.Data[0]));
    }

    [Fact]
    public void A_node_refuses_a_call_with_any_changed_byte_and_keys_without_records()
    {
        byte[] bytes = Encoded(["key"], ["other"]);
        var rules = new CallRules(Accounts.Count, 0, 1_000) { Kinds = 1, Records = new RecordLimits(10, 2), Application = new Doing() };
        Assert.Null(rules.FaultOf(bytes));

        for (int place = Transfer.MinSize; place < bytes.Length; place++)
        {
            foreach (byte value in ((byte[])[0x00, 0x80, 0xFF]).Except([bytes[place]]))
                Assert.NotNull(rules.FaultOf([.. bytes[..place], value, .. bytes[(place + 1)..]]));
        }
        Assert.Contains("keeps no records", (rules with { Records = default }).FaultOf(bytes)?.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void A_call_creates_changes_and_deletes_records_and_an_empty_value_is_a_record()
    {
        TransferOutcome outcome = Run(["new", "empty", "old"], [], (_, values) =>
        {
            values.Put("new", values.GetText("old") + "!");
            values.Put("empty", "");
            values.Delete("old");
            return values.Has("empty") && !values.Has("old") && values.GetText("old") is null;
        });

        Assert.Equal(TransferOutcome.Applied, outcome);
        Assert.Equal(["empty=", "new=text!"], _records.Lines);
    }

    [Theory]
    [InlineData(ValueBytesMax, TransferOutcome.Applied)]
    [InlineData(ValueBytesMax + 1, TransferOutcome.Invalid)]
    public void A_value_may_have_the_stated_size(int bytes, TransferOutcome expected) =>
        Assert.Equal(expected, Run(["old"], [], (_, values) => Caught(() => values.Put("old", new byte[bytes]))));

    [Theory]
    [InlineData("other")]
    [InlineData("old")]
    public void A_change_of_a_key_that_is_not_among_the_writes_makes_the_whole_call_invalid(string key)
    {
        TransferOutcome outcome = Run(["new"], ["old"], (_, values) =>
        {
            values[1] = 0;
            values.Put("new", "x");
            return Caught(() => values.Delete(key));
        });

        Assert.Equal((TransferOutcome.Invalid, 10), (outcome, _book.Balance(1)));
        Assert.Equal(["old=text"], _records.Lines);
    }

    [Theory]
    [MemberData(nameof(BadKeys))]
    public void A_key_that_breaks_the_rules_makes_its_call_invalid(string key) =>
        Assert.Equal(TransferOutcome.Invalid, Run([], [key], (_, _) => true));

    [Fact]
    public void A_call_with_more_keys_than_stated_is_invalid() =>
        Assert.Equal(TransferOutcome.Invalid, Run(["a", "b"], ["c", "d", "e"], (_, _) => true));

    [Theory]
    [InlineData(true, 41, TransferOutcome.Applied, 41)]
    [InlineData(false, 41, TransferOutcome.Uncovered, 41)]
    [InlineData(true, 65_536, TransferOutcome.Invalid, 0)]
    public void A_call_sees_its_log_index_and_gives_a_result_code(bool applies, long entry, TransferOutcome expected, int code)
    {
        var lane = new ExecutionLane(new Doing((call, values) => (values.ResultCode = (int)call.LogIndex) > 0 && applies), Accounts);

        Assert.Equal((expected, code), (lane.Run(Encoded([], []), new CallPlace(entry, 0), _book), lane.ResultCode));
    }

    [Fact]
    public void Calls_that_share_a_key_run_in_order_unless_both_only_read_it()
    {
        var graph = new ConflictGraph();
        graph.Add(new Transaction { ReadKeys = ["a"] });
        graph.Add(new Transaction { ReadKeys = ["a"], WriteKeys = ["b"] });
        graph.Add(new Transaction { WriteKeys = ["a"] });

        Assert.Equal((0, 1, 0), (graph.Take(), graph.Take(), graph.Ready));
    }

    [Theory]
    [InlineData(10, TransferOutcome.Applied)]
    [InlineData(11, TransferOutcome.Invalid)]
    public void A_kind_may_have_a_lower_limit(int bytes, TransferOutcome expected)
    {
        var application = new Doing((_, values) => Caught(() => values.Put("old", new byte[bytes]))) { KindBytesMax = 10 };

        Assert.Equal(expected, new ExecutionLane(application, Accounts) { Records = _records }.Run(Encoded(["old"], []), _book));
    }

    [Fact]
    public void A_record_that_was_not_looked_up_is_read_when_the_call_uses_it()
    {
        _records["far"] = _records["unused"] = LookupRoom.Unread;
        List<string> read = [];
        _records.Reader = key =>
        {
            read.Add(key);
            return "away"u8.ToArray();
        };

        TransferOutcome outcome = Run([], ["far", "unused"], (_, values) => values.Has("far") && values.GetText("far") == "away");

        Assert.Equal(TransferOutcome.Applied, outcome);
        Assert.Equal(["far"], read);
    }

    [Fact]
    public void A_failure_to_read_such_a_record_stops_the_node_although_the_application_catches_it()
    {
        (_records["far"], _records.Reader) = (LookupRoom.Unread, _ => throw new InvalidOperationException("the disk fails"));

        Assert.Throws<InvalidOperationException>(() => Run([], ["far"], (_, values) => Caught(() => values.Has("far"))));
    }

    [Fact]
    public void A_call_is_weighed_by_the_versions_that_can_still_execute_it()
    {
        var second = new Doing { Version = 2, KindBytesMax = 100, Previous = new Doing() };
        var named = new NamedRecords(second, new ExecutionSchedule([new EarlierVersion(1, LastEntry: 50)], []));

        Assert.Equal(3, Call.KeysIn(Encoded(["ключ", "a/b"], ["c"])));
        Assert.Equal(3 * (ValueBytesMax + RecordKeys.BytesMax), named.BytesOf(kind: 0, keys: 3, committed: 49));
        Assert.Equal(3 * (100 + RecordKeys.BytesMax), named.BytesOf(kind: 0, keys: 3, committed: 50));
    }

    [Theory]
    [InlineData(100, 0, true)]
    [InlineData(100, 1, true)]
    [InlineData(101, 0, false)]
    [InlineData(101, 1, false)]
    public void A_node_takes_the_calls_of_a_mix_only_with_the_size_of_their_kind(long size, long deletes, bool isTaken)
    {
        var records = new RecordUse(0, 0, 1, RecordStandIns.KeyBytes, 100) { Deletes = deletes };
        var standIns = new RecordStandIns(new TransactionMix([new TransactionKind("any", 1, new ByteCount(200)) { Records = records }]));
        long[] data = [0, 0, 0, size + (deletes << 32), 0];
        string[] keys = ["a", "b"];

        var call = new Transaction { WriteKeys = keys, Data = MemoryMarshal.AsBytes(data.AsSpan()) };

        Assert.Equal(isTaken, !standIns.Exceeds(call));
    }

    private static bool Caught(Action action)
    {
        _ = Record.Exception(action);
        return true;
    }

    private static byte[] Encoded(string[] writes, string[] reads)
    {
        var call = new Transaction { Writes = [1], WriteKeys = writes, ReadKeys = reads, Data = [7] };
        byte[] bytes = new byte[CallLimits.SizeOf(call)];
        Call.Write(bytes, call, nonce: 1);
        return bytes;
    }

    private TransferOutcome Run(string[] writes, string[] reads, Func<Transaction, AccountValues, bool> execute) =>
        new ExecutionLane(new Doing(execute), Accounts) { Records = _records }.Run(Encoded(writes, reads), _book);

    private sealed class Table : Dictionary<string, byte[]>, IRecordAccess
    {
        public IEnumerable<string> Lines =>
            this.Select(row => $"{row.Key}={Encoding.UTF8.GetString(row.Value)}").Order(StringComparer.Ordinal);

        public Func<string, byte[]?> Reader { get; set; } = _ => null;

        public byte[]? Get(string key) => this.GetValueOrDefault(key);

        public byte[]? ReadNow(string key) => Reader(key);

        public void Put(string key, byte[]? value)
        {
            Remove(key);
            if (value is not null)
                Add(key, value);
        }
    }

    private sealed class Doing(Func<Transaction, AccountValues, bool>? execute = null) : IApplication
    {
        public string Name => "doing";

        public int Version { get; init; } = 1;

        public IApplication? Previous { get; init; }

        public int KindBytesMax { get; init; } = ValueBytesMax;

        public IReadOnlyList<string> Kinds => ["any"];

        public int RecordBytesMax => ValueBytesMax;

        public int RecordBytesMaxOf(int kind) => KindBytesMax;

        public void Generate(TransactionDraft draft) => throw new NotSupportedException();

        public bool Execute(Transaction transaction, AccountValues values) => execute!(transaction, values);

        public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after) => true;
    }
}
