using Akka.Actor;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;
using CsCheck;

namespace Aurigraph.Node.Tests.Ledger;

public sealed class BalancesOnDiskTests
{
    private const int Size = Transfer.MinSize;

    /// <summary>Few accounts with little money, so that batches use the same ones repeatedly and some transfers fail.</summary>
    private static readonly AccountSettings Accounts = new(40, 20);

    private enum Step
    {
        FetchAhead,
        Perform,
        Answer,
        Apply,
        Checkpoint,
        Commit,
        Acknowledge,
        Crash,
    }

    [Fact]
    [Trait("Category", "property")]
    public void Balances_and_hash_match_a_node_with_all_balances_in_memory_whatever_the_timing() =>
        Gen.Select(Gen.Enum<Step>(), Gen.Int[0, 9]).List[1, 250].Select(Gen.Int[0, 1_000_000]).Sample(
            (steps, seed) =>
            {
                var history = new History(seed);
                foreach ((Step step, int choice) in steps)
                    history.Take(step, choice);
                history.Finish();
            },
            iter: 1_500, threads: 1);

    [Fact]
    public void Changed_balances_leave_memory_once_they_are_durable_and_no_older_look_up_is_open()
    {
        var working = new WorkingBalances(Accounts, 0);
        var first = new BalanceLookup(1, [1, 2]);
        var second = new BalanceLookup(2, [3, 4]);
        first.Balances.Span.Fill(20);
        second.Balances.Span.Fill(20);
        working.Take(first);
        working.Apply(Bytes(new Transfer(1, 2, 5, 0)), Size);
        working.Release(first);
        Assert.Equal((2, true), (working.Count, working.Holds(1)));
        working.OnCheckpointDurable(working.TakeChanges(), begun: 2, used: 1);
        Assert.Equal((2, false), (working.Count, working.Holds(1)));
        working.Release(second);
        Assert.Equal(0, working.Count);
    }

    [Fact]
    public void A_batch_looks_up_each_existing_account_that_is_not_in_memory_once()
    {
        byte[] content = Bytes(new Transfer(7, 3, 1, 0), new Transfer(3, 9, 1, 0), new Transfer(-1, 40, 1, 0), new Transfer(5, 7, 1, 0));
        Assert.Equal([3, 7, 9],
            BalanceLookup.AccountsIn([content.AsMemory(0, Size), content.AsMemory(Size)], Size, Accounts, isHeld: a => a == 5));
    }

    private static byte[] Bytes(params IReadOnlyList<Transfer> transfers)
    {
        byte[] content = new byte[transfers.Count * Size];
        for (int i = 0; i < transfers.Count; i++)
            transfers[i].Write(content.AsSpan(i * Size, Size));
        return content;
    }

    private sealed class History
    {
        private readonly NodeSettings _settings;
        private readonly InMemoryBalanceStore _store = new(Accounts);
        private readonly Ledger _ledger = new();
        private readonly List<byte[]> _batches = [];
        private readonly Random _random;
        private BalancesOnDisk _balances;
        private LedgerBacklog _backlog;
        private AccountBook _book = new(Accounts);
        private int _applied;
        private int _ahead;
        private bool _checkpointing;

        public History(int seed)
        {
            _random = new Random(seed);
            NodeSettings node = Given.Node(Given.V2);
            _settings = node with { Accounts = Accounts, Origin = node.Origin with { TransactionBytes = Size } };
            _balances = new BalancesOnDisk(_settings, _store, _ledger);
            _backlog = new LedgerBacklog(_balances.Fetch);
        }

        public void Take(Step step, int choice)
        {
            switch (step)
            {
                case Step.FetchAhead when _ahead < _applied + 6:
                    CommitBatches(1 + (choice % 3));
                    break;
                case Step.Perform:
                    _store.Perform(choice);
                    break;
                case Step.Answer:
                    _store.Answer(choice);
                    Hear();
                    break;
                case Step.Apply:
                    Apply();
                    break;
                case Step.Checkpoint when !_checkpointing && _applied > 0:
                    _checkpointing = true;
                    _balances.Checkpoint(new LedgerState(new LogIndex(_applied), 0, []), 100);
                    break;
                case Step.Commit:
                    _store.Commit();
                    break;
                case Step.Acknowledge:
                    _store.Acknowledge();
                    Hear();
                    break;
                case Step.Crash when choice == 0:
                    Crash();
                    break;
            }
        }

        public void Finish()
        {
            while (_store.Waiting > 0)
                Take(Step.Answer, 0);
            for (int i = 0; i < 2; i++)
            {
                foreach (Step step in new[] { Step.Commit, Step.Acknowledge, Step.Checkpoint })
                    Take(step, 0);
            }
            _store.Commit();
            for (int account = 0; account < Accounts.Count; account++)
                Assert.Equal(_book.Balance(account), _store.Balance(account));
        }

        private void CommitBatches(int count)
        {
            for (int i = 0; i < count; i++)
                _backlog.Enqueue(new BacklogEntry(Given.Carrying(++_ahead, Batch(_ahead)), default));
            _backlog.LookAhead();
        }

        private void Apply()
        {
            int next = _applied + 1;
            if (_ahead < next)
                CommitBatches(1);
            if (!_backlog.LookAhead())
                return;
            _backlog.Dequeue();
            _balances.Apply(new Execution(Batch(next), Size));
            _balances.CompleteEntry(new LogIndex(next));
            _book.Apply(_batches[next - 1], Size);
            _applied = next;
            Assert.Equal(_book.Hash, _balances.Hash);
        }

        /// <summary>Restarts from the last checkpoint and applies the same entries again from there.</summary>
        private void Crash()
        {
            _store.Crash();
            _ledger.Heard.Clear();
            _applied = _ahead = (int)(_store.State?.Applied.Value ?? 0);
            _checkpointing = false;
            _book = new AccountBook(Accounts);
            foreach (byte[] batch in _batches.Take(_applied))
                _book.Apply(batch, Size);
            _balances = new BalancesOnDisk(_settings, _store, _ledger);
            _backlog = new LedgerBacklog(_balances.Fetch);
            Assert.Equal(_book.Hash, _balances.Hash);
        }

        private void Hear()
        {
            while (_ledger.Heard.TryDequeue(out object? message))
            {
                if (message is LookupGroup group)
                    group.IsDone = true;
                if (message is not CheckpointDurable durable)
                    continue;
                _checkpointing = false;
                _balances.OnCheckpointDurable(durable.Changes!);
            }
        }

        private BatchBody Batch(int index)
        {
            while (_batches.Count < index)
                _batches.Add(Bytes([.. Enumerable.Range(0, 1 + _random.Next(6)).Select(_ =>
                    new Transfer(_random.Next(-1, 41), _random.Next(40), _random.Next(-1, 12), 0))]));
            byte[] content = _batches[index - 1];
            var reference = new BatchReference(
                new BatchId(Given.B1, 1, index), BatchDigest.Of(content), content.Length / Size, content.Length);
            return new BatchBody(reference, new Payload(content.Length, content));
        }
    }

    private sealed class Ledger : MinimalActorRef
    {
        public Queue<object> Heard { get; } = new();

        public override ActorPath Path { get; } = new RootActorPath(new Address("akka", "ledger"));

        public override IActorRefProvider Provider => throw new NotSupportedException();

        protected override void TellInternal(object message, IActorRef sender) => Heard.Enqueue(message);
    }
}
