using System.Buffers.Binary;
using System.Runtime.ExceptionServices;
using System.Text;
using Aurigraph.Experiment;
using Aurigraph.Experiment.Faults;
using Aurigraph.Node.Agreement;
using Aurigraph.Node.Ledger;
using Aurigraph.Node.Membership;
using Aurigraph.Simulation.Files;
using Aurigraph.Storage;
using Aurigraph.Storage.Folders;
using Aurigraph.Storage.Machines;
using Aurigraph.Units;
using static Aurigraph.Simulation.Exercises.BrokenContractException;

namespace Aurigraph.Simulation.Exercises;

/// <summary>Puts drawn obstacles in the way of a start: another process, files of other releases, a wrong clock, or a system that refuses
/// a call. The stores must get past the harmless ones, and name the right cause for the others.</summary>
/// <param name="bench">An empty bench.</param>
/// <param name="draws">Chooses the obstacles.</param>
internal sealed class FolderExercise(StoreBench bench, SeededGenerator draws)
{
    private const int Obstacles = 3;
    private const int InputOutputError = 5;
    private const int NotSupported = 22;

    // Error numbers of Linux with their words. A database reports only the words.
    private static readonly (int Number, string Words)[] Hindrances =
        [(28, "No space left on device"), (24, "Too many open files"), (13, "Permission denied"), (30, "Read-only file system")];

    private readonly DiskGeneration _generation = new(7, [new Founder(NodeId.Validator(1), 7)], StartedAt: 9);

    /// <summary>Runs the exercise.</summary>
    /// <exception cref="BrokenContractException">An obstacle is met wrongly.</exception>
    public void Run()
    {
        bench.Settings = bench.Settings with { Sync = SyncMode.Batch, ScenarioDigest = draws.OneOf(null, "digest") };
        draws.OneOf<Action>(FailFirstStart, PrepareFolder)();
        RequireNo(bench.Try(() => bench.Storage.Log.SaveDiskGeneration(_generation, bench.Replies, this))?.Message);
        MemoryDisk written = bench.Disk;
        for (int left = Obstacles; left > 0; left--)
        {
            bench.Disk = written.Fork();
            RequireNo(bench.Try(draws.Chance(0.3) ? StartAgain : null)?.Message);
            Require(bench.Storage.Identity.ScenarioDigest == bench.Settings.ScenarioDigest, "the folder has forgotten its scenario");
            draws.OneOf<Action>(
                RefuseCall, CloseParent, ChangeIdentity, ChangeIdentity, NewerSegment, NewerNetwork, SetClockBack, ReadTrail)();
            bench.BeforeCall = null;
        }
    }

    private static void RequireError(StorageException? refusal, FolderError? error) => Require(
        error is null ? refusal is null : (refusal as DataFolderException)?.Error == error,
        $"the start should {(error is null ? "succeed" : $"fail with {error}")}, and ends with: {refusal?.Message ?? "success"}");

    private static string RemedyFor(Exception cause) => new StoreFailedException("place", "what", cause).Remedy;

    /// <summary>A first start that cannot say whose folder it is must take away what it has created, and nothing else.</summary>
    private void FailFirstStart()
    {
        bool existed = draws.Chance(0.5);
        bench.Step("a full disk at the first start");
        if (existed)
            bench.Process.Files.CreateFolder(StoreBench.DataPath);
        // The disk may fail before the identity has its name, or afterwards.
        bool isNamed = draws.Chance(0.3);
        bench.BeforeCall = (call, path) =>
        {
            if (isNamed ? call == FileCall.Sync && bench.Process.Files.IsFolder(path) : call == FileCall.Write)
                throw new IOException(Hindrances[0].Words, Hindrances[0].Number);
        };
        Require(bench.Try() is StoreFailedException { IsDiskFull: true }, "the start does not name the full disk");
        Require(bench.Folder.IsFolder == (existed || isNamed), "the start leaves an empty folder, or deletes another");
        bench.BeforeCall = null;
    }

    /// <summary>A new file system has a folder in its root. Any other name may be the data of somebody else.</summary>
    private void PrepareFolder()
    {
        bench.Step("a file in place of the folder, and then a folder with other files");
        bench.Process.Files.CreateFolder("/data");
        bench.Folder.Open(FileUse.CreateNew).Dispose();
        RequireError(bench.Try(), FolderError.Unrecognised);
        bench.Folder.Delete();
        bench.Process.Files.CreateFolder($"{StoreBench.DataPath}/lost+found");
        bench.Data.Add("notes", new MemoryFile());
        RequireError(bench.Try(), FolderError.Unrecognised);
        Require(bench.Data.Entries.Count == 2, "the refusal has changed the folder");
        bench.Data.Remove("notes");
    }

    private void StartAgain()
    {
        bench.Step("a second start on the same folder");
        RequireError(Thrown<StorageException>(() =>
            StorageProvider.Open(bench.Folder, bench.Settings, ExceptionDispatchInfo.Throw, bench.Process.Time)), FolderError.InUse);
    }

    private void RefuseCall()
    {
        (int number, string words) = draws.OneOf(Hindrances);
        Exception cause = draws.Chance(0.5) ? new IOException("refused", number)
            : number == 13 && draws.Chance(0.5) ? new UnauthorizedAccessException() : new IOException(words);
        int calls = draws.Between(1, 18);
        bench.Step($"\"{words}\" at call {calls}");
        bench.BeforeCall = (_, path) =>
        {
            if (path.Length >= StoreBench.DataPath.Length && --calls == 0)
                throw cause;
        };
        StorageException? refusal = bench.Try();
        bool isNamed = refusal is StoreFailedException failure && failure.IsDiskFull == (number == 28)
            && failure.Remedy == RemedyFor(new IOException(words, number)) && failure.Remedy != RemedyFor(new IOException("broken"));
        Require(isNamed, $"the start names another cause: {refusal?.Message}");
        RequireError(bench.Try(), null);
    }

    /// <summary>A node cannot have changed a folder that it may not sync. Only a failing disk is a reason to stop there.</summary>
    private void CloseParent()
    {
        int number = draws.OneOf(13, 30, NotSupported, InputOutputError);
        bench.Step($"error {number} in the folders above");
        bench.BeforeCall = (_, path) =>
        {
            if (path.Length < StoreBench.DataPath.Length)
                throw new IOException("refused", number);
        };
        Require(bench.Try() is StoreFailedException == (number == InputOutputError), "the start misjudges the error");
    }

    /// <summary>Before format 4, the identity had no parts, and a checksum meant nothing. Format 1 had no disk generation.</summary>
    private void ChangeIdentity()
    {
        int format = draws.Between(1, NodeIdentity.Format + 1);
        string? broken = format is 2 or 3 && draws.Chance(0.6)
            ? draws.OneOf("format", "cluster", "node", "last-seen", "life", "began", "founders") : null;
        bench.Step($"an identity of format {format}{(broken is null ? "" : $" with a broken `{broken}`")}");
        string[] absent = format == 1 ? ["parts", "life", "began", "founders"] : format < NodeIdentity.Format ? ["parts"] : [];
        string Changed(string line) => line.Split(':')[0] switch
        {
            "founders" when broken == "founders" => draws.OneOf(line + "=1", line + "x", line.Replace("validator", "x")),
            var name when name == broken || absent.Contains(name) => "",
            "format" => $"format: {format}",
            "checksum" when format < NodeIdentity.Format && draws.Chance(0.7) => "",
            _ => line,
        };
        bench.Rewrite("identity",
            bytes => Encoding.UTF8.GetBytes(string.Join('\n', Encoding.UTF8.GetString(bytes).Split('\n').Select(Changed))));
        FolderError? error = format > NodeIdentity.Format ? FolderError.NewerFormat : broken is null ? null : FolderError.Unrecognised;
        RequireError(bench.Try(), error);
        if (error is not null)
            return;
        DiskGeneration found = bench.Storage.Log.DiskGeneration, right = format == 1 ? DiskGeneration.Preset : _generation;
        Require((found.Number, found.StartedAt, found.Founders?.Count) == (right.Number, right.StartedAt, right.Founders?.Count),
            "the node has another disk generation");
    }

    /// <summary>The header has the version at byte 8, and its checksum at byte 32.</summary>
    private void NewerSegment()
    {
        bench.Step("a segment of a later release");
        bench.Rewrite($"log/{bench.SegmentsIn("log")[^1].Name}", bytes =>
        {
            bytes[8]++;
            BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(32), Crc32C.Of(bytes.AsSpan(0, 32)));
            return bytes;
        });
        Require(bench.Try() is { } and not CorruptStoreException, "the start does not refuse the segment as one of a later release");
    }

    private void NewerNetwork()
    {
        int promised = draws.Between(PeerVersions.Unagreed + 1, PeerVersions.Newest), spoken = promised - draws.Between(0, 1);
        bench.Step($"a promise of version {promised} in a node that speaks version {spoken}");
        RequireError(bench.Try(() => bench.Storage.OpenAgreement(promised).WriteVersions(new StoredVersions(promised, promised))), null);
        RequireError(bench.Try(() => bench.Storage.OpenAgreement(spoken)), spoken < promised ? FolderError.NewerFormat : null);
    }

    private void SetClockBack()
    {
        int seconds = draws.OneOf(-301, 300, 301);
        bench.Step($"a clock that is {seconds} s behind");
        bench.Process.Now -= TimeSpan.FromSeconds(seconds);
        RequireError(bench.Try(), null);
        Require(bench.Storage.RecoveryNotes.Count == (seconds > 300 ? 1 : 0), "the start misjudges the clock");
        bench.Process.Now += TimeSpan.FromSeconds(seconds);
    }

    /// <summary>A trail that the disk cannot read is given up, so that the node can start.</summary>
    private void ReadTrail()
    {
        bench.Step("a trail on a disk whose reads may fail");
        bench.Start();
        AgreementFiles files = bench.Storage.OpenAgreement(PeerVersions.Newest);
        var point = new LedgerPoint(new LogIndex(1), 2, 3);
        files.Trail.Add(point);
        while (files.Trail.TakeChanges() is { } changes)
            files.WriteTrail(changes);
        bench.Stop();
        bench.Start();
        bench.Disk.Errors.Add(DiskRequests.Reads);
        bench.Process.Faults.Expose(() => files = bench.Storage.OpenAgreement(PeerVersions.Newest));
        Require(files.Trail.Head == (bench.Folder.Child("trail").IsFile ? point : default), "the trail is neither read nor deleted");
    }
}
