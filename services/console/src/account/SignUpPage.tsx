import { useSignal } from '@preact/signals';
import { useLocation } from 'preact-iso';
import { useEffect } from 'preact/hooks';
import { useAction } from '../api/action';
import { useOffer } from '../api/offer';
import { download } from '../download';
import { createProject } from '../project/ProjectsPage';
import { session, setSession } from '../session/session';
import { useTitle } from '../shell/page';
import { type NewIdentity, signUp } from '../signin/methods';
import { Field, Form } from '../ui/Form';
import { Notice } from '../ui/Status';

export function SignUpPage() {
  const { route } = useLocation();
  const mode = useOffer().data?.signUp;
  const [name, invitation] = [useSignal('my-project'), useSignal('')];
  const identity = useSignal<NewIdentity | undefined>(undefined);
  const downloaded = useSignal(false);
  useTitle('Get started');
  useEffect(() => void (session.value && route('/', true)), []);

  const makeKey = useAction(async () => (identity.value = await signUp()));
  // The session is kept only once the key is saved, so that nobody pays into a project that they cannot open again.
  const finish = useAction(async (key) => {
    if (!identity.value) return;
    if (!downloaded.value) download(identity.value.keyFile.name, identity.value.keyFile.text);
    downloaded.value = true;
    await setSession(identity.value.session);
    route(`/projects/${(await createProject(name.value, invitation.value, key)).id}`);
  });

  return (
    <section class="panel narrow methods">
      <h1>{identity.value ? 'Keep your key' : 'Get started'}</h1>
      {mode === 'closed' && (
        <Notice tone="off">This provider takes no new customers. With a key you can still join somebody's project.</Notice>
      )}
      {identity.value ? (
        <Form key="finish" action={finish} kind="primary" submit={downloaded.value ? 'Create project' : 'Download key and create project'}>
          <Notice tone={identity.value.hasPasskey ? 'ok' : 'off'}>
            {identity.value.hasPasskey
              ? 'Your passkey signs you in from now on. The key file is your backup, and works with the command line.'
              : 'No passkey was made, so the key file is the only way to sign in again.'}{' '}
            Nobody can replace it if it is lost.
          </Notice>
          <Field label="Name of your first project" value={name} required />
          {mode === 'invited' && <Field label="Invitation" value={invitation} required hint="The code from the provider." />}
        </Form>
      ) : (
        <Form action={makeKey} kind="primary" submit="Make my key">
          <p>
            Your account is a key that is made in this browser. The provider never sees it, and asks for nothing else. Your device may offer
            to add a passkey.
          </p>
        </Form>
      )}
      <p class="muted">
        Have a key or a wallet? <a href="/sign-in">Sign in</a>
      </p>
    </section>
  );
}
