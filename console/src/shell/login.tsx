import { Button, Field } from '../ui/controls.tsx';
import { Dialog, formValues } from '../ui/dialog.tsx';
import { Problem } from '../ui/feedback.tsx';
import { useAction } from './load.ts';
import { addressIn, namespace } from './namespace.ts';
import { Brand } from './navigation.tsx';
import { logIn, login, loginNeeded, namespaceRefused, namespaces, sessionError, singleSignOnUrl } from './session.ts';

export function Login() {
  if (!loginNeeded.value && !sessionError.value) return null;
  return (
    <main class="login">
      <div class="card stack">
        <Brand />
        <h1>Log in</h1>
        {loginNeeded.value ? <LoginForm /> : <Problem error={sessionError.value} />}
      </div>
    </main>
  );
}

/** Covers the page instead of replacing it, so that drafts stay. */
export function LoginAgain() {
  return (
    <Dialog title="Your login has ended">
      <p>Log in again to continue. Your work on this page is kept.</p>
      <LoginForm newTab />
    </Dialog>
  );
}

function OtherNamespaces() {
  return (
    <div class="callout warn stack" role="alert">
      <p>
        The namespace <strong>{namespace}</strong> does not exist, or your login has no role in it.
      </p>
      {namespaces.value.map(({ name }) => (
        <a key={name} href={addressIn(name, '/')}>
          Open {name}
        </a>
      ))}
    </div>
  );
}

function LoginForm({ newTab }: { newTab?: boolean }) {
  const { methods = [], sso_name: provider, error } = login.value ?? {};
  const submit = useAction(logIn);
  const sso = methods.includes('sso');
  return (
    <form
      class="login-form stack"
      onSubmit={(event) => {
        event.preventDefault();
        submit.run(formValues(event.currentTarget)('key').trim());
      }}
    >
      <Problem error={error ? new Error(error) : undefined} />
      {namespaceRefused.value && <OtherNamespaces />}
      {sso && (
        <a class="button primary" href={singleSignOnUrl()} target={newTab ? '_blank' : undefined}>
          Log in with {provider ?? 'single sign-on'}
        </a>
      )}
      {methods.includes('key') && (
        <>
          {sso && <p class="login-or">or</p>}
          <Field label="Key" hint="A new node prints its key when it starts. Administrators create further keys.">
            <input name="key" type="password" placeholder="dk_…" autocomplete="current-password" required />
          </Field>
          <Problem error={submit.error} />
          <Button submit kind={sso ? undefined : 'primary'} disabled={submit.busy}>
            Log in
          </Button>
        </>
      )}
    </form>
  );
}
