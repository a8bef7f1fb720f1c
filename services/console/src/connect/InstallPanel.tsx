import { shellWord } from '../format';
import { Copyable } from '../ui/Copy';
import { Panel } from '../ui/Panel';

const TITLE = '1. Install the command line';

/** Shows how to get the command line. Only an installation from a release has a `cliUrl`. */
export function InstallPanel({ cliUrl }: { cliUrl: string | undefined }) {
  return cliUrl ? (
    <Panel title={TITLE} about="One line installs this provider's version in your home folder. The same line updates it.">
      <div class="field">
        <strong>Linux and macOS</strong>
        <Copyable what="command for Linux and macOS" text={`curl -fsSL ${shellWord(`${cliUrl}/install.sh`)} | sh`} />
      </div>
      <div class="field">
        <strong>Windows, in PowerShell</strong>
        <Copyable what="command for Windows" text={`irm '${cliUrl}/install.ps1' | iex`} />
      </div>
      <p class="muted">
        The program comes from this provider, and reads your key. If the provider has no Java runtime for your system, you need Java 25. The{' '}
        <a href="/docs/reference/clients#installed-files">manual</a> says what the installer changes.
      </p>
    </Panel>
  ) : (
    <Panel title={TITLE} about="Ask your provider for the archive mandala-cli for your system. These lines unpack it on Linux and macOS.">
      <Copyable what="command" text="mkdir -p ~/.local/mandala && tar -xzf mandala-cli-*.tar.gz -C ~/.local/mandala --strip-components 1" />
      <Copyable what="command" text={'export PATH="$HOME/.local/mandala:$PATH"'} />
      <p class="muted">
        An archive without a runtime needs Java 25. The <a href="/docs/tenants/cli">manual</a> also covers Windows.
      </p>
    </Panel>
  );
}
