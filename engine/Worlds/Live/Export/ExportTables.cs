namespace Aurigraph.Live.Export;

/// <summary>The layout of the export's tables, which docs/reference/services.md describes for users.</summary>
internal static class ExportTables
{
    /// <summary>The layout that this program writes. It refuses a database with another.</summary>
    public const int Layout = 1;

    /// <summary>Creates the tables.</summary>
    public const string Create = """
        CREATE TABLE aurigraph_export (
            layout integer PRIMARY KEY, cluster text NOT NULL, accounts bigint NOT NULL, initial_balance bigint NOT NULL,
            ordered_nonces boolean NOT NULL, transaction_bytes integer NOT NULL, log_index bigint NOT NULL, entry text NOT NULL,
            state_hash text, balances_hash text, remembered integer NOT NULL, resume_at bigint);
        CREATE TABLE aurigraph_batches (
            log_index bigint PRIMARY KEY, term bigint NOT NULL, origin text NOT NULL, incarnation bigint NOT NULL,
            sequence bigint NOT NULL, transactions integer NOT NULL, digest bytea NOT NULL);
        CREATE TABLE aurigraph_transfers (
            log_index bigint NOT NULL, position integer NOT NULL, id bytea NOT NULL, payer bigint NOT NULL, payee bigint NOT NULL,
            amount bigint NOT NULL, nonce numeric(20) NOT NULL, outcome text NOT NULL, PRIMARY KEY (log_index, position));
        CREATE TABLE aurigraph_accounts (
            account bigint PRIMARY KEY, balance bigint NOT NULL, nonce_highest bigint NOT NULL, nonce_marks bigint NOT NULL);
        CREATE TABLE aurigraph_origins (origin text PRIMARY KEY, incarnation bigint NOT NULL, sequence bigint NOT NULL);
        CREATE TABLE aurigraph_gaps (after_index bigint NOT NULL, before_index bigint PRIMARY KEY);
        """;

    /// <summary>The layout of the tables of <see cref="CreateForApplication"/>.</summary>
    public const int ApplicationLayout = 1;

    /// <summary>Creates the further tables of a ledger with the user's own application.</summary>
    public const string CreateForApplication = """
        CREATE TABLE aurigraph_application (
            layout integer PRIMARY KEY, name text NOT NULL, version integer NOT NULL, calls_after bigint NOT NULL);
        CREATE TABLE aurigraph_calls (
            log_index bigint NOT NULL, position integer NOT NULL, kind text NOT NULL, writes integer[] NOT NULL, reads integer[] NOT NULL,
            write_keys text[] NOT NULL, read_keys text[] NOT NULL, data bytea NOT NULL, numbers bigint[] NOT NULL,
            result_code integer NOT NULL, PRIMARY KEY (log_index, position));
        CREATE TABLE aurigraph_records (key text COLLATE "C" PRIMARY KEY, value bytea NOT NULL);
        """;

    /// <summary>Stores records. Its parameters are an array of keys and an array of values.</summary>
    public const string PutRecords =
        "INSERT INTO aurigraph_records SELECT * FROM unnest($1, $2) ON CONFLICT (key) DO UPDATE SET value = excluded.value";
}
