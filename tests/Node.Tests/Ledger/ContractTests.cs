using Aurigraph.Node.Ledger;
using Aurigraph.Node.Tests.Harness;
using Aurigraph.Node.Transactions;
using Aurigraph.Ordering.Batches;

namespace Aurigraph.Node.Tests.Ledger;

public sealed class ContractTests
{
    private const int Size = 48;
    private const string HashOfAbc = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    [Fact]
    public void A_deployment_has_the_documented_bytes() => Assert.Equal(
        "0700000000000000" + "030000434f444581" + HashOfAbc[..16] + "0900000000000000" + "616263" + new string('0', 26),
        Convert.ToHexStringLower(Deployment("abc"u8, nonce: 9)));

    [Fact]
    public void A_deployment_stores_its_code_and_changes_neither_balances_nor_the_state_hash()
    {
        (LedgerState deployed, AccountBook accounts) = Run(Deployment("abc"u8, nonce: 1));

        Assert.Equal("abc"u8.ToArray(), deployed.Contracts.Find(HashOfAbc).ToArray());
        Assert.Equal(0UL, accounts.Hash);
        Assert.Equal(Run(Bytes(new Transfer(7, 8, 1, 1))).State.Hash, deployed.Hash);
    }

    [Fact]
    public void Different_code_with_one_nonce_is_no_duplicate_and_equal_code_is_stored_once() => Assert.Equal(
        2, Run(Deployment("abc"u8, nonce: 1), Deployment("abd"u8, nonce: 1), Deployment("abc"u8, nonce: 2)).State.Contracts.Count);

    [Fact]
    public void A_deployment_whose_ordered_nonce_is_used_stores_nothing()
    {
        Execution execution = Batch(Bytes(new Transfer(7, 8, 1, 5)), Deployment("old"u8, nonce: 5), Deployment("abc"u8, nonce: 6));
        execution.SkipUsedNonces(new AccountBook(new AccountSettings(10, 100) { HasNonces = true }));
        execution.FindDeployments();
        Assert.Equal("abc"u8.ToArray(), Assert.Single(execution.Deployed).ToArray());
    }

    [Fact]
    public void No_transfer_is_a_deployment_whatever_follows_it()
    {
        foreach (long payee in (long[])[0, 3, 8, long.MaxValue, -1, -3, long.MinValue, long.MinValue + 3])
        {
            byte[] transaction = Deployment("abc"u8, nonce: 1);
            (Transfer.Read(transaction) with { To = payee }).Write(transaction.AsSpan(0, Transfer.MinSize));
            Assert.Same(ContractStore.Empty, Run(transaction).State.Contracts);
        }
    }

    [Fact]
    public void A_change_of_any_byte_of_length_mark_digest_or_code_stores_nothing()
    {
        foreach (int at in Enumerable.Range(8, 16).Concat(Enumerable.Range(Transfer.MinSize, 3)))
        {
            byte[] transaction = Deployment("abc"u8, nonce: 1);
            transaction[at] ^= 1;
            Assert.Same(ContractStore.Empty, Run(transaction).State.Contracts);
        }
    }

    [Fact]
    public void Only_a_state_with_contracts_has_version_3()
    {
        LedgerState state = Run(Deployment("abc"u8, nonce: 1), Deployment("abd"u8, nonce: 2)).State;
        byte[] with = LedgerStateCodec.Write(state);
        byte[] without = LedgerStateCodec.Write(state with { Contracts = ContractStore.Empty });

        Assert.Equal((3, 2), (with[0], without[0]));
        Assert.Equal(without[1..], with[1..without.Length]);
        Assert.Equal(with, LedgerStateCodec.Write(new LedgerBook(Given.V1, LedgerStateCodec.Read(with)).State()));
        for (int length = without.Length; length < with.Length; length++)
            Assert.Throws<FormatException>(() => LedgerStateCodec.Read(with.AsSpan(0, length)));
    }

    [Theory]
    [InlineData(4, ContractStore.CountMax)]
    [InlineData(16_384, 64)]
    public void A_full_store_takes_no_new_code(int bytes, int fitting)
    {
        ContractStore store = ContractStore.Empty;
        for (int i = 0; i <= fitting; i++)
            store = store.With(Code(i));

        Assert.Equal(fitting, store.Count);
        Assert.Equal((true, false), (store.CanHold(Code(0)), store.CanHold(Code(fitting))));

        byte[] Code(int number) => [.. BitConverter.GetBytes(number), .. new byte[bytes - sizeof(int)]];
    }

    private static (LedgerState State, AccountBook Accounts) Run(params byte[][] transactions)
    {
        var book = new LedgerBook(Given.V1, LedgerState.Empty);
        var accounts = new AccountBook(new AccountSettings(10, 100));
        Execution execution = Batch(transactions);
        book.Prepare(execution);
        accounts.Apply(execution.Content.Span, Size);
        execution.FindDeployments();
        book.Deploy(execution);
        book.Apply(book.Applied.Next, execution.Body.Reference);
        return (book.State(), accounts);
    }

    private static Execution Batch(params byte[][] transactions)
    {
        byte[] content = [.. transactions.SelectMany(t => t)];
        var reference = new BatchReference(new BatchId(Given.B1, 1, 1), BatchDigest.Of(content), transactions.Length, content.Length);
        return new Execution(new BatchBody(reference, new Payload(content.Length, content)), Size);
    }

    private static byte[] Deployment(ReadOnlySpan<byte> code, ulong nonce)
    {
        byte[] bytes = new byte[Size];
        ContractDeployment.Write(bytes, 7, nonce, code);
        return bytes;
    }

    private static byte[] Bytes(Transfer transfer)
    {
        byte[] bytes = new byte[Size];
        transfer.Write(bytes);
        return bytes;
    }
}
