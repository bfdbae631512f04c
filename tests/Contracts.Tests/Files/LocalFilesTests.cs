using Aurigraph.Storage.Machines;

namespace Aurigraph.Contracts.Tests.Files;

public sealed class LocalFilesTests : FileSystemContract, IDisposable
{
    protected override StorePath Folder { get; } = LocalMachine.At(Directory.CreateTempSubdirectory("file-contract-").FullName);

    public void Dispose() => Directory.Delete(Folder, recursive: true);
}
