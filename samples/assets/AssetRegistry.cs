using System.Globalization;
using System.Text;
using System.Text.Json;
using Aurigraph.Applications;

namespace Assets;

/// <summary>A registry of assets. Anyone can create an asset under a new key, and only its owner can transfer or delete it. An asset is
/// about 1 KB of JSON.</summary>
public sealed class AssetRegistry : IApplication
{
    private const int Create = 0, Transfer = 1, Delete = 2;

    // The result codes tell a client why its call was declined.
    private const int AlreadyExists = 1, NotFound = 2, NotOwner = 3;

    public string Name => "assets";

    public int Version => 1;

    public IReadOnlyList<string> Kinds { get; } = ["create", "transfer", "delete"];

    public int RecordBytesMax => 2_048;

    public int KeysMax => 1;

    public void SetUp(InitialState state)
    {
        for (long number = 0; number < state.RecordCount; number++)
            state.Put(KeyOf(number), new Asset(FirstOwnerOf(number, state.AccountCount), 0, DescriptionOf(number)).ToJson());
    }

    // The load cannot look at the ledger. So each asset moves between two accounts, and a transfer guesses which of them has it.
    public void Generate(TransactionDraft draft)
    {
        draft.Kind = draft.NextNumber(20) switch { 0 => Delete, < 8 => Create, _ => Transfer };
        bool isNew = draft.Kind == Create && draft.NextNumber(4) > 0; // The others bring deleted assets back.
        long number = isNew ? draft.NextNewRecord() : draft.NextRecord();
        int first = FirstOwnerOf(number, draft.AccountCount), second = (first + 1) % draft.AccountCount;
        draft.WriteKeys(KeyOf(number));
        draft.Signer = draft.Kind == Create || draft.NextNumber(2) == 0 ? first : second;
        if (draft.Kind == Create)
            draft.AddText(DescriptionOf(number));
        else if (draft.Kind == Transfer)
            draft.Add(draft.Signer == first ? second : first);
    }

    public bool Execute(Transaction transaction, AccountValues values)
    {
        string key = transaction.WriteKeys[0];
        var asset = Asset.In(values, key);
        values.ResultCode = transaction.Kind == Create ? (asset is null ? 0 : AlreadyExists)
            : asset is null ? NotFound
            : asset.Owner == transaction.Signer ? 0 : NotOwner;
        if (values.ResultCode != 0)
            return false;
        if (transaction.Kind == Create)
            values.Put(key, new Asset(transaction.Signer, transaction.LogIndex, Encoding.UTF8.GetString(transaction.Data)).ToJson());
        else if (transaction.Kind == Transfer)
            values.Put(key, (asset! with { Owner = transaction.Number(0) }).ToJson());
        else
            values.Delete(key);
        return true;
    }

    /// <summary>Only its owner changes an asset that exists, and a transfer changes nothing but the owner.</summary>
    public bool InvariantHolds(Transaction transaction, AccountValues before, AccountValues after)
    {
        string key = transaction.WriteKeys[0];
        return (Asset.In(before, key), Asset.In(after, key)) switch
        {
            (null, var created) => created?.Owner == transaction.Signer,
            (var old, var now) => old.Owner == transaction.Signer && (now is null || now with { Owner = old.Owner } == old),
        };
    }

    private static string KeyOf(long number) => string.Create(CultureInfo.InvariantCulture, $"asset/{number}");

    private static int FirstOwnerOf(long number, int accounts) => (int)(number % accounts);

    /// <summary>The text looks random, so that a disk cannot compress it better than real data.</summary>
    private static string DescriptionOf(long number)
    {
        byte[] bytes = new byte[480];
        ulong state = (ulong)number;
        for (int i = 0; i < bytes.Length; i++)
        {
            state = unchecked((state * 6364136223846793005) + 1442695040888963407); // Knuth's generator for MMIX
            bytes[i] = (byte)(state >> 56);
        }
        return Convert.ToHexStringLower(bytes);
    }

    /// <summary>An asset, with the log entry that created it.</summary>
    private sealed record Asset(long Owner, long CreatedAt, string Description)
    {
        public static Asset? In(AccountValues values, string key) =>
            values.Has(key) ? JsonSerializer.Deserialize<Asset>(values.Get(key), JsonSerializerOptions.Web) : null;

        public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, JsonSerializerOptions.Web);
    }
}
